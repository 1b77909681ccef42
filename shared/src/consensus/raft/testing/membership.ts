import type { Epoch, NodeId } from '../../../core/index.js';
import type { Configuration } from '../configuration.js';
import type { LogEntry } from '../log.js';
import type { AppendEntries, RaftMessage } from '../messages.js';
import type { RaftState } from '../state.js';
import type { InFlightMessage, TestCluster } from './cluster.js';
import { createServer, deliver, persisted } from './step.js';

export const stableConfiguration = (...voters: readonly NodeId[]): Configuration => ({
  voters,
  incoming: null,
  learners: [],
});

export const jointConfiguration = (
  voters: readonly NodeId[],
  incoming: readonly NodeId[],
): Configuration => ({
  voters,
  incoming,
  learners: [],
});

export const configurationEntry = (term: Epoch, configuration: Configuration): LogEntry => ({
  term,
  kind: 'configuration',
  configuration,
});

export const append = (
  entries: readonly LogEntry[],
  { term = 1, prevLogIndex = 0, prevLogTerm = 0, leaderCommit = 0 } = {},
): AppendEntries => ({
  type: 'appendEntries',
  term,
  prevLogIndex,
  prevLogTerm,
  entries,
  leaderCommit,
  round: 0,
});

export const appendAccepted = (matchIndex: number, term: Epoch, round = 0): RaftMessage => ({
  type: 'appendEntriesResponse',
  success: true,
  term,
  matchIndex,
  round,
});

export const voteGrantedResponse = (term: Epoch): RaftMessage => ({
  type: 'requestVoteResponse',
  term,
  voteGranted: true,
});

export const reconfigure = (request: number, ...voters: readonly NodeId[]): RaftMessage => ({
  type: 'controlRequest',
  client: 'z',
  hops: 0,
  configuration: { term: 0, index: 0 },
  request,
  action: { kind: 'reconfigure', voters },
});

/** Creates server `a` of the voters a, b and c, with the given configuration appended to its log. */
export function serverWithConfiguration(configuration: Configuration, options = {}): RaftState {
  const state = createServer({ currentTerm: 1, voters: ['a', 'b', 'c'] }, options);
  deliver(state, 'b', append([configurationEntry(1, configuration)]), 0);
  persisted(state, state.durability.lastWrite, 0);
  return state;
}

/** Returns the configurations in a node's log, oldest first. */
export function configurationsInLog(cluster: TestCluster, id: NodeId): readonly Configuration[] {
  const { entries } = cluster.state(id).log;
  return entries.flatMap((held) => (held.kind === 'configuration' ? [held.configuration] : []));
}

/** A message filter that drops any AppendEntries containing a C_new entry. */
export const dropCNewEntries = ({ message }: InFlightMessage): boolean =>
  message.type !== 'appendEntries' ||
  !message.entries.some(
    (held) =>
      held.kind === 'configuration' &&
      held.configuration.incoming === null &&
      held.configuration.learners.length === 0,
  );
