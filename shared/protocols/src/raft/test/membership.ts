import { makeControlRequest } from '../../../testing/index.js';
import type { Epoch, NodeId } from '../../core/index.js';
import type { Configuration } from '../configuration.js';
import type { LogEntry } from '../log.js';
import type { RaftMessage } from '../messages.js';
import type { InFlightRaftMessage, RaftCluster } from './cluster.js';
import { makeAppendEntries } from './message-builders.js';
import { createServer, type TestServer } from './server.js';

export const makeStableConfiguration = (...voters: readonly NodeId[]): Configuration => ({
  voters,
  incoming: null,
  learners: [],
});

export const makeJointConfiguration = (
  voters: readonly NodeId[],
  incoming: readonly NodeId[],
): Configuration => ({
  voters,
  incoming,
  learners: [],
});

export const makeConfigurationEntry = (term: Epoch, configuration: Configuration): LogEntry => ({
  term,
  kind: 'configuration',
  configuration,
});

export const makeReconfigureRequest = (request: number, ...voters: readonly NodeId[]): RaftMessage =>
  makeControlRequest(request, { kind: 'reconfigure', voters });

/**
 * Creates Raft server `a` in a cluster of the voters `a`, `b` and `c`, and appends the given configuration to
 * its log.
 */
export function createServerWithConfiguration(configuration: Configuration, options = {}): TestServer {
  const server = createServer({ currentTerm: 1, voters: ['a', 'b', 'c'] }, options);
  server.deliver('b', makeAppendEntries([makeConfigurationEntry(1, configuration)]), 0);
  server.completeWrite(server.state.durability.lastWrite, 0);
  return server;
}

/** Returns the configurations in a node's log, oldest first. */
export function getConfigurationsInLog(cluster: RaftCluster, id: NodeId): readonly Configuration[] {
  const { entries } = cluster.state(id).log;
  return entries.flatMap((held) => (held.kind === 'configuration' ? [held.configuration] : []));
}

/**
 * A message filter that drops every AppendEntries containing the final configuration of a membership change
 * (C_new in the Raft paper).
 */
export const dropFinalConfigurationEntries = ({ message }: InFlightRaftMessage): boolean =>
  message.type !== 'appendEntries' ||
  !message.entries.some(
    (held) =>
      held.kind === 'configuration' &&
      held.configuration.incoming === null &&
      held.configuration.learners.length === 0,
  );
