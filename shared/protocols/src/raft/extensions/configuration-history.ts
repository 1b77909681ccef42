import type { ClusterConfigurationId } from '../../common/client/index.js';
import {
  assert,
  type Epoch,
  hasDisabledRules,
  type Index,
  type NodeId,
  type Removal,
} from '../../core/index.js';
import { type Configuration, type ConfigurationEntry, getAllVoters, isVoter } from '../configuration.js';
import { lastIndex, lastTerm } from '../log.js';
import type { RaftState } from '../state.js';

/**
 * Adds a configuration from the log and makes it current. Section 6: "a server always uses the latest
 * configuration in its log, regardless of whether the entry is committed". Earlier ones stay in
 * `configurations`, so that truncating the log can restore them.
 */
export function addConfiguration(
  state: RaftState,
  term: Epoch,
  index: Index,
  configuration: Configuration,
): void {
  // With a rule switched off, even an applied configuration can be rolled back.
  if (!hasDisabledRules(state)) pruneBefore(state, state.appliedIndex);
  state.configurations.push({ term, index, configuration });
  state.configuration = configuration;
}

/**
 * Drops the configurations at or after `index` when the log is truncated. Returns true if the current
 * configuration changed.
 */
export function rollBackConfigurations(state: RaftState, index: Index): boolean {
  const { configurations } = state;
  const before = configurations.length;
  while (latestOf(configurations).index >= index) configurations.pop();
  state.configuration = latestOf(configurations).configuration;
  return configurations.length < before;
}

/**
 * Replaces the known cluster configurations with the one from a snapshot at `index`. Configurations after
 * that index are kept if `keepSuffix` is true.
 */
export function restoreConfigurations(
  state: RaftState,
  base: ConfigurationEntry,
  index: Index,
  keepSuffix: boolean,
): void {
  const later = keepSuffix ? state.configurations.filter((entered) => entered.index > index) : [];
  state.configurations.splice(0, Number.POSITIVE_INFINITY, base, ...later);
  state.configuration = latestOf(state.configurations).configuration;
}

/** Returns the configuration in effect at `index`, which a snapshot at that index must include. */
export function getConfigurationAtIndex({ configurations }: RaftState, index: Index): ConfigurationEntry {
  const found = configurations.findLast((entered) => entered.index <= index);
  assert(found !== undefined, 'the configuration at a committed index is known');
  return found;
}

export function getLatestConfiguration({ configurations }: RaftState): ConfigurationEntry {
  return latestOf(configurations);
}

/**
 * Returns whether this node may start an election. It must be a voter in the last committed configuration or
 * a later one. A node whose removal is not yet committed therefore still may (Raft dissertation, section
 * 4.2.2).
 */
export function mayBeCandidate(state: RaftState, commitIndex = state.commitIndex): boolean {
  const committed = getConfigurationAtIndex(state, commitIndex).index;
  return state.configurations.some(
    ({ index, configuration }) => index >= committed && isVoter(configuration, state.self),
  );
}

/**
 * Returns whether this node's log reaches its removal, and makes it a voter again. Until then it cannot win an
 * election, and the term of a lost one would depose the leader that adds it (dissertation 4.2.3).
 */
export function isAddedAfter(state: RaftState, { epoch, index }: Removal): boolean {
  const { log, commitIndex } = state;
  return (
    lastTerm(log) >= epoch && lastIndex(log) >= index && mayBeCandidate(state, Math.max(commitIndex, index))
  );
}

/**
 * Returns the servers that clients should contact: the voters of the latest configuration, committed or not.
 * The result includes that configuration's id.
 */
export function getServersForClients(state: RaftState): {
  readonly configuration: ClusterConfigurationId;
  readonly servers: readonly NodeId[];
} {
  const { term, index, configuration } = getLatestConfiguration(state);
  return { configuration: { term, index }, servers: getAllVoters(configuration) };
}

function pruneBefore({ configurations }: RaftState, index: Index): void {
  configurations.splice(
    0,
    configurations.findLastIndex((entered) => entered.index <= index),
  );
}

function latestOf(configurations: readonly ConfigurationEntry[]): ConfigurationEntry {
  const latest = configurations.at(-1);
  assert(latest !== undefined, 'the configuration history is not empty');
  return latest;
}
