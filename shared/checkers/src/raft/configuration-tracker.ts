import { type Effect, type Index, majority, type NodeId, type ProcessEvent } from '@quorate/protocols/core';
import type { Configuration, ConfigurationEntry } from '@quorate/protocols/raft/configuration.js';
import { getTermAtIndex, type LogEntry } from '@quorate/protocols/raft/log.js';
import type { RaftMessage } from '@quorate/protocols/raft/messages.js';
import type { RaftState, SnapshotMeta } from '@quorate/protocols/raft/state.js';
import type { InvariantFinding } from './invariants.js';

/**
 * The configurations in one node's log, reconstructed from its disk writes. The invariant checker uses it to
 * count quorums without trusting the node's own state.
 */
export type ConfigurationTracker = {
  /** The configurations, oldest first. The list is never empty. */
  entered: ConfigurationEntry[];
  /** The snapshot that is being installed, if any. */
  installing: {
    readonly base: ConfigurationEntry;
    readonly index: Index;
    readonly keepSuffix: boolean;
  } | null;
};

/** A configuration that a node has just appended, and the one that preceded it. */
export type ConfigurationTransition = {
  readonly before: ConfigurationEntry;
  readonly now: ConfigurationEntry;
};

/** Maximum number of configurations tracked per node. The oldest is dropped first. */
const maxConfigurations = 64;

export function createConfigurationTracker(voters: readonly NodeId[]): ConfigurationTracker {
  return { entered: [{ term: 0, index: 0, configuration: stable(voters) }], installing: null };
}

function stable(voters: readonly NodeId[]): Configuration {
  return { voters, incoming: null, learners: [] };
}

export function getLatestTrackedConfiguration(tracker: ConfigurationTracker): ConfigurationEntry {
  return tracker.entered.at(-1) ?? { term: 0, index: 0, configuration: stable([]) };
}

/** Returns the latest configuration at or before `index`, or null if it is no longer tracked. */
export function findTrackedConfiguration(
  tracker: ConfigurationTracker,
  index: Index,
): ConfigurationEntry | null {
  return tracker.entered.findLast((entered) => entered.index <= index) ?? null;
}

/**
 * Updates the tracked configurations after a node has handled one event, and returns the configurations that
 * the node appended to its log.
 */
export function updateConfigurationTracker(
  tracker: ConfigurationTracker,
  voters: readonly NodeId[],
  event: ProcessEvent<RaftMessage>,
  effects: readonly Effect<RaftMessage>[],
): readonly ConfigurationTransition[] {
  if (event.type === 'start') restart(tracker, voters, event.disk);
  else if (event.type === 'snapshotInstalled') installed(tracker);
  else if (event.type === 'snapshotRejected') tracker.installing = null;
  const entered: ConfigurationTransition[] = [];
  for (const effect of effects) {
    if (effect.type === 'persist') entered.push(...trackOps(tracker, effect.ops));
    if (effect.type === 'installSnapshot') {
      const { configuration: base } = effect.meta as SnapshotMeta;
      const keepSuffix = !effect.ops.some(({ kind }) => kind === 'truncateFrom');
      tracker.installing = {
        base,
        index: effect.index,
        keepSuffix,
      };
    }
  }
  return entered;
}

type Persist = Extract<Effect<RaftMessage>, { type: 'persist' }>;
type Start = Extract<ProcessEvent<RaftMessage>, { type: 'start' }>;

function trackOps(tracker: ConfigurationTracker, ops: Persist['ops']): ConfigurationTransition[] {
  const entered: ConfigurationTransition[] = [];
  for (const op of ops) {
    if (op.kind === 'truncateFrom') {
      tracker.entered = tracker.entered.filter(({ index }, i) => i === 0 || index < op.index);
    } else if (op.kind === 'append') {
      const entry = op.value as LogEntry;
      if (entry.kind !== 'configuration') continue;
      const now = { term: entry.term, index: op.index, configuration: entry.configuration };
      entered.push({ before: getLatestTrackedConfiguration(tracker), now });
      tracker.entered.push(now);
      if (tracker.entered.length > maxConfigurations) tracker.entered.shift();
    }
  }
  return entered;
}

function restart(tracker: ConfigurationTracker, voters: readonly NodeId[], disk: Start['disk']): void {
  tracker.installing = null;
  const meta = disk.snapshot?.meta as SnapshotMeta | undefined;
  const base: ConfigurationEntry =
    meta === undefined ? { term: 0, index: 0, configuration: stable(voters) } : meta.configuration;
  tracker.entered = [base];
  for (const { index, value } of disk.log) {
    const entry = value as LogEntry;
    if (index <= (disk.snapshot?.index ?? 0) || entry.kind !== 'configuration') continue;
    tracker.entered.push({ term: entry.term, index, configuration: entry.configuration });
  }
}

function installed(tracker: ConfigurationTracker): void {
  const { installing, entered } = tracker;
  if (installing === null) return;
  const { base, index, keepSuffix } = installing;
  tracker.entered = [base, ...(keepSuffix ? entered.filter((later) => later.index > index) : [])];
  tracker.installing = null;
}

/**
 * Returns whether the nodes that satisfy `holds` form a quorum. It deliberately duplicates `isQuorum`, so
 * that the invariant checker can find bugs in that function. `size` is the option `quorumSize`.
 */
export function hasQuorum(
  { voters, incoming }: Configuration,
  holds: (node: NodeId) => boolean,
  size: number,
): boolean {
  return [voters, incoming ?? voters].every(
    (side) => side.filter(holds).length >= (size || majority(side.length)),
  );
}

/** Returns whether `next` may follow `before`. Voters may change only through a joint configuration. */
export function isValidConfigurationTransition(before: Configuration, next: Configuration): boolean {
  if (before.incoming === null) return sameNodes(before.voters, next.voters);
  return next.incoming === null && sameNodes(before.incoming, next.voters);
}

export function isSameConfiguration(a: Configuration, b: Configuration): boolean {
  const bothJoint = a.incoming !== null && b.incoming !== null && sameNodes(a.incoming, b.incoming);
  const sameIncoming = bothJoint || (a.incoming === null && b.incoming === null);
  return sameIncoming && sameNodes(a.voters, b.voters) && sameNodes(a.learners, b.learners);
}

/** Returns whether two lists contain the same nodes, in any order. */
function sameNodes(a: readonly NodeId[], b: readonly NodeId[]): boolean {
  if (a.length !== b.length) return false;
  return a.every((node, i) => node === b[i]) || [...a].sort().join(' ') === [...b].sort().join(' ');
}

/** Checks the configuration entries that a leader appends. Followers only copy them. */
export function checkConfigurationChanges(
  state: RaftState,
  entered: readonly ConfigurationTransition[],
): InvariantFinding | null {
  const { role, commitIndex, currentTerm, log } = state;
  if (role.name !== 'leader') return null;
  for (const { before, now } of entered) {
    if (before.index > commitIndex) {
      const reason = `appends a configuration at ${now.index} while the one at ${before.index} is not committed`;
      return ['one-change-at-a-time', reason];
    }
    if (getTermAtIndex(log, commitIndex) !== currentTerm) {
      const reason = `appends a configuration at ${now.index} while the last committed entry, ${commitIndex}, is from term ${getTermAtIndex(log, commitIndex)}`;
      return ['change-needs-own-commit', reason];
    }
    if (!isValidConfigurationTransition(before.configuration, now.configuration)) {
      return [
        'joint-first',
        `the configuration at ${now.index} is not a valid successor of the one at ${before.index}`,
      ];
    }
  }
  return null;
}

export function checkCurrentConfiguration(
  seen: ConfigurationTracker,
  state: RaftState,
  effects: readonly Effect<RaftMessage>[],
): InvariantFinding | null {
  const { index, configuration } = getLatestTrackedConfiguration(seen);
  if (configuration !== state.configuration && !isSameConfiguration(configuration, state.configuration)) {
    return ['configuration-in-force', `uses a configuration other than the latest one, at entry ${index}`];
  }
  for (const effect of effects) {
    if (effect.type !== 'takeSnapshot') continue;
    const meta = effect.meta as SnapshotMeta;
    const held = findTrackedConfiguration(seen, effect.index);
    const { index: carried, configuration: shown } = meta.configuration;
    if (held === null || (held.index === carried && isSameConfiguration(held.configuration, shown))) continue;
    const reason = `the snapshot at ${effect.index} contains the wrong configuration, from entry ${carried}`;
    return ['configuration-in-force', reason];
  }
  return null;
}
