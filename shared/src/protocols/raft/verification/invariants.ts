import {
  createDiskMirror,
  type DiskMirror,
  type Effect,
  type Epoch,
  equalBytes,
  evictOldest,
  getDurableLastIndexAfterWrite,
  type Index,
  type InvariantChecker,
  type NodeId,
  type ProcessEvent,
  recordCompletedWrites,
  recordStartedWrites,
  type Violation,
} from '../../../core/index.js';
import {
  type ConfigurationTracker,
  type ConfigurationTransition,
  createConfigurationTracker,
  findTrackedConfiguration,
  getLatestTrackedConfiguration,
  hasQuorum,
  isSameConfiguration,
  isValidConfigurationTransition,
  updateConfigurationTracker,
} from '../extensions/configuration-tracker.js';
import { getTermAtIndex, type LogEntry, lastIndex, lastTerm } from '../log.js';
import type { RaftMessage } from '../messages.js';
import { getPersistedTermAndVote, getPersistedTermAndVoteAfterWrite, hasDurableEntry } from '../mirror.js';
import type { RaftState, SnapshotMeta } from '../state.js';
import { type InvariantName, raftInvariants } from './invariant-definitions.js';

type NodeHistory = {
  readonly mirror: DiskMirror;
  readonly seen: ConfigurationTracker;
  term: Epoch;
  votedFor: NodeId | null;
  isLeader: boolean;
  lastIndex: Index;
  offset: Index;
  commitIndex: Index;
  appliedIndex: Index;
  dispatchedIndex: Index;
};

type LoggedEntry = { readonly term: Epoch; readonly prevTerm: Epoch; readonly command: Uint8Array | null };
type Committed = { readonly term: Epoch; readonly command: Uint8Array | null };
type Finding = readonly [invariant: InvariantName, reason: string];

/**
 * Checks Raft's safety invariants after each step. The cost depends on the entries that the step appends or
 * commits, not on the log's length.
 */
export class RaftInvariantChecker implements InvariantChecker<RaftState, RaftMessage> {
  readonly invariants = raftInvariants;
  private readonly voters: readonly NodeId[];
  private readonly nodes = new Map<NodeId, NodeHistory>();
  private readonly leaders = new Map<Epoch, NodeId>();
  /**
   * Every entry that has appeared in any log, by index. An index is pruned once all nodes have compacted it.
   */
  private readonly logged = new Map<Index, LoggedEntry[]>();
  private readonly committed = new Map<Index, Committed>();
  /** The highest index that any leader has committed, and the term in which it was committed. */
  private highestCommit: CommitPoint = { index: 0, term: 0 };
  /**
   * The current leaders and their logs at election time, so that commits observed later can be checked
   * against those logs.
   */
  private readonly currentLeaders = new Map<NodeId, ElectedLog>();
  /** The durable votes of the most recent terms, by term and voter. */
  private readonly votes = new Map<Epoch, Map<NodeId, NodeId>>();
  private prunedIndex: Index = 0;

  constructor(voters: readonly NodeId[]) {
    this.voters = voters;
    for (const node of voters) this.historyOf(node);
  }

  afterStep(
    node: NodeId,
    state: RaftState,
    event: ProcessEvent<RaftMessage>,
    effects: readonly Effect<RaftMessage>[],
  ): Violation | null {
    const history = this.historyOf(node);
    recordCompletedWrites(history.mirror, event);
    this.rememberVote(node, history.mirror);
    if (event.type === 'start') resetAfterRestart(history, state);
    if (event.type === 'snapshotInstalled') history.dispatchedIndex = event.index;
    recordStartedWrites(history.mirror, effects);
    const entered = updateConfigurationTracker(history.seen, this.voters, event, effects);
    const found =
      checkTermAndVote(history, state) ??
      checkVote(state, event, effects) ??
      this.checkElection(node, history, state) ??
      checkChanges(state, entered) ??
      checkCurrentConfiguration(history.seen, state, effects) ??
      checkAppendOnly(history, state, effects) ??
      checkPromises(history.mirror, effects) ??
      checkDurable(history.mirror, state) ??
      this.checkAppends(state, effects) ??
      this.checkCommit(node, history, state, entered) ??
      this.checkApplied(history, effects) ??
      checkIndexes(history, state);
    remember(history, state);
    if (history.offset > this.prunedIndex) this.prune();
    return found === null ? null : { invariant: found[0], node, reason: found[1] };
  }

  afterCrash(node: NodeId): void {
    const history = this.nodes.get(node);
    if (history === undefined) return;
    // A write in progress may or may not survive. The next `start` event shows which did.
    history.mirror.pending.length = 0;
    history.isLeader = false;
    this.currentLeaders.delete(node);
  }

  private historyOf(node: NodeId): NodeHistory {
    let history = this.nodes.get(node);
    if (history === undefined) {
      history = createHistory(this.voters);
      this.nodes.set(node, history);
    }
    return history;
  }

  private rememberVote(node: NodeId, mirror: DiskMirror): void {
    const { currentTerm, votedFor } = getPersistedTermAndVote(mirror);
    if (votedFor === null) return;
    let votes = this.votes.get(currentTerm);
    if (votes === undefined) {
      votes = new Map();
      this.votes.set(currentTerm, votes);
      evictOldest(this.votes, maxVoteTerms);
    }
    votes.set(node, votedFor);
  }

  private checkElection(node: NodeId, history: NodeHistory, state: RaftState): Finding | null {
    if (state.role.name !== 'leader') {
      this.currentLeaders.delete(node);
      return null;
    }
    const term = state.currentTerm;
    if (history.isLeader && history.term === term) return null;
    const { offset, epochRuns } = state.log;
    this.currentLeaders.set(node, {
      term,
      offset,
      epochRuns: epochRuns.map(([first, runTerm]) => [first, runTerm]),
    });
    const other = this.leaders.get(term);
    if (other !== undefined)
      return ['election-safety', `${other} and ${node} are both leaders of term ${term}`];
    this.leaders.set(term, node);
    const votes = this.votes.get(term);
    if (
      !hasQuorum(
        getLatestTrackedConfiguration(history.seen).configuration,
        (voter) => votes?.get(voter) === node,
      )
    ) {
      const voters = [...(votes ?? [])].filter(([, votedFor]) => votedFor === node).map(([voter]) => voter);
      return [
        'election-needs-quorum',
        `${node} became leader of term ${term} with votes from only (${voters.join(', ')})`,
      ];
    }
    return this.checkComplete(node);
  }

  private checkComplete(node: NodeId): Finding | null {
    const elected = this.currentLeaders.get(node);
    const { index, term } = this.highestCommit;
    // Compacted entries are already committed, and a leader need not have entries that are committed in later
    // terms.
    if (elected === undefined || index <= elected.offset || elected.term <= term) return null;
    // By Log Matching, a log that has the last committed entry also has all earlier ones.
    if (elected.epochRuns.findLast(([first]) => first <= index)?.[1] === term) return null;
    return [
      'leader-completeness',
      `${node} is leader of term ${elected.term} without entry ${index}, which was committed in term ${term}`,
    ];
  }

  private checkAppends(state: RaftState, effects: readonly Effect<RaftMessage>[]): Finding | null {
    for (const effect of effects) {
      if (effect.type !== 'persist') continue;
      let previous: Epoch | null = null;
      for (const op of effect.ops) {
        if (op.kind !== 'append') continue;
        const entry = op.value as LogEntry;
        const prevTerm: Epoch | null = previous ?? getTermAtIndex(state.log, op.index - 1);
        previous = entry.term;
        const found = this.checkMatching(op.index, entry, prevTerm ?? 0);
        if (found !== null) return found;
      }
    }
    return null;
  }

  /**
   * Checks Log Matching by induction: entries with the same index and term must have the same command and the
   * same preceding term.
   */
  private checkMatching(index: Index, entry: LogEntry, prevTerm: Epoch): Finding | null {
    const command = entry.kind === 'command' ? entry.command : null;
    let logged = this.logged.get(index);
    if (logged === undefined) {
      logged = [];
      this.logged.set(index, logged);
    }
    const same = logged.find(({ term }) => term === entry.term);
    if (same === undefined) {
      logged.push({ term: entry.term, prevTerm, command });
      return null;
    }
    if (same.prevTerm === prevTerm && areEqual(same.command, command)) return null;
    return [
      'log-matching',
      `two logs contain entry ${index} of term ${entry.term}, but differ at or before it`,
    ];
  }

  private checkCommit(
    node: NodeId,
    history: NodeHistory,
    state: RaftState,
    entered: readonly ConfigurationTransition[],
  ): Finding | null {
    const { commitIndex, log, role } = state;
    if (commitIndex <= history.commitIndex) return null;
    const term = getTermAtIndex(log, commitIndex);
    if (role.name !== 'leader') {
      if (commitIndex <= this.highestCommit.index) return null;
      return ['commit-needs-quorum', `${node} commits ${commitIndex}, which no leader has committed`];
    }
    if (term !== state.currentTerm) {
      return [
        'commit-needs-quorum',
        `${node} commits ${commitIndex} of term ${term} by counting replicas in term ${state.currentTerm}`,
      ];
    }
    const holds = (voter: NodeId): boolean => {
      const mirror = this.nodes.get(voter)?.mirror;
      return mirror !== undefined && hasDurableEntry(mirror, commitIndex, term);
    };
    // Use the configuration from before this step, because the commit itself may have triggered a new one.
    const { configuration } = entered[0]?.before ?? getLatestTrackedConfiguration(history.seen);
    if (!hasQuorum(configuration, holds)) {
      const holders = [...this.nodes.keys()].filter(holds).join(', ');
      return ['commit-needs-quorum', `${node} commits ${commitIndex}, which is durable only on (${holders})`];
    }
    if (commitIndex > this.highestCommit.index) this.highestCommit = { index: commitIndex, term };
    for (const other of this.currentLeaders.keys()) {
      const found = this.checkComplete(other);
      if (found !== null) return found;
    }
    return null;
  }

  private checkApplied(history: NodeHistory, effects: readonly Effect<RaftMessage>[]): Finding | null {
    for (const effect of effects) {
      if (effect.type !== 'commit') continue;
      for (const { index, epoch: term, command } of effect.entries) {
        if (index !== history.dispatchedIndex + 1) {
          return ['state-machine-safety', `entry ${index} is applied after ${history.dispatchedIndex}`];
        }
        history.dispatchedIndex = index;
        const before = this.committed.get(index);
        if (before === undefined) {
          this.committed.set(index, { term, command });
        } else if (before.term !== term || !areEqual(before.command, command)) {
          return [
            'state-machine-safety',
            `entry ${index} is applied with both term ${before.term} and term ${term}`,
          ];
        }
      }
    }
    return null;
  }

  private prune(): void {
    let lowest = Number.POSITIVE_INFINITY;
    for (const { offset, lastIndex: last, mirror } of this.nodes.values()) {
      // Skip nodes with empty logs, such as those waiting to be added, which would otherwise block pruning.
      if (last > 0) lowest = Math.min(lowest, offset, mirror.offset);
    }
    for (let index = this.prunedIndex + 1; index <= lowest; index++) {
      this.logged.delete(index);
      this.committed.delete(index);
    }
    this.prunedIndex = Math.max(this.prunedIndex, lowest);
  }
}

/** Number of terms for which votes are retained. Any election ends long before its votes are evicted. */
const maxVoteTerms = 256;

type CommitPoint = { readonly index: Index; readonly term: Epoch };
type ElectedLog = {
  readonly term: Epoch;
  readonly offset: Index;
  readonly epochRuns: readonly (readonly [Index, Epoch])[];
};

function createHistory(voters: readonly NodeId[]): NodeHistory {
  return {
    mirror: createDiskMirror(),
    seen: createConfigurationTracker(voters),
    term: 0,
    votedFor: null,
    isLeader: false,
    lastIndex: 0,
    offset: 0,
    commitIndex: 0,
    appliedIndex: 0,
    dispatchedIndex: 0,
  };
}

/**
 * Resets the checker's record of a restarted node. Values that must never decrease are then compared only
 * with what the node had on disk.
 */
function resetAfterRestart(history: NodeHistory, state: RaftState): void {
  const { currentTerm, votedFor } = getPersistedTermAndVote(history.mirror);
  history.term = currentTerm;
  history.votedFor = votedFor;
  history.isLeader = false;
  history.commitIndex = state.commitIndex;
  history.appliedIndex = state.appliedIndex;
  history.dispatchedIndex = state.dispatchedIndex;
}

function checkTermAndVote(history: NodeHistory, state: RaftState): Finding | null {
  const { currentTerm, votedFor } = state;
  if (currentTerm < history.term) return ['term-monotonic', `from term ${history.term} to ${currentTerm}`];
  if (currentTerm === history.term && history.votedFor !== null && votedFor !== history.votedFor) {
    return ['one-vote-per-term', `voted for ${history.votedFor} and ${votedFor} in term ${currentTerm}`];
  }
  return null;
}

/**
 * Checks that a server votes only for a candidate whose log is at least as up to date as its own (section
 * 5.4.1). Checking only elected leaders would miss most such bugs.
 */
function checkVote(
  { log }: RaftState,
  event: ProcessEvent<RaftMessage>,
  effects: readonly Effect<RaftMessage>[],
): Finding | null {
  if (event.type !== 'deliver' || event.message.type !== 'requestVote') return null;
  const { lastLogTerm, lastLogIndex } = event.message;
  const [term, index] = [lastTerm(log), lastIndex(log)];
  const isBehind = lastLogTerm < term || (lastLogTerm === term && lastLogIndex < index);
  const votes = effects.some(
    (effect) =>
      effect.type === 'send' && effect.message.type === 'requestVoteResponse' && effect.message.voteGranted,
  );
  if (!votes || !isBehind) return null;
  const reason = `votes for ${event.from}, whose last entry is ${lastLogIndex} of term ${lastLogTerm}, although its own is ${index} of term ${term}`;
  return ['vote-for-newer-logs', reason];
}

/** Checks the configuration entries that a leader appends. Followers only copy them. */
function checkChanges(state: RaftState, entered: readonly ConfigurationTransition[]): Finding | null {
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

function checkCurrentConfiguration(
  seen: ConfigurationTracker,
  state: RaftState,
  effects: readonly Effect<RaftMessage>[],
): Finding | null {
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

function checkAppendOnly(
  history: NodeHistory,
  state: RaftState,
  effects: readonly Effect<RaftMessage>[],
): Finding | null {
  if (!history.isLeader || state.role.name !== 'leader' || history.term !== state.currentTerm) return null;
  const cut = effects.some(
    (effect) => effect.type === 'persist' && effect.ops.some(({ kind }) => kind === 'truncateFrom'),
  );
  if (!cut && lastIndex(state.log) >= history.lastIndex) return null;
  return [
    'leader-append-only',
    `a leader's log of ${history.lastIndex} entries was truncated to ${lastIndex(state.log)}`,
  ];
}

/**
 * Checks that no message is sent before the term, vote or entries that it reports are on disk. PreVote
 * requests are exempt.
 */
function checkPromises(mirror: DiskMirror, effects: readonly Effect<RaftMessage>[]): Finding | null {
  for (const effect of effects) {
    if (effect.type !== 'send' || !('term' in effect.message) || effect.message.type === 'requestPreVote')
      continue;
    const { message, to, after = 0 } = effect;
    const { currentTerm: held, votedFor } = getPersistedTermAndVoteAfterWrite(mirror, after);
    const heldIndex = getDurableLastIndexAfterWrite(mirror, after);
    if (message.term > held)
      return [
        'durable-before-send',
        `${message.type} of term ${message.term} is sent with term ${held} on disk`,
      ];
    const isVote = message.type === 'requestVoteResponse' && message.voteGranted;
    if (isVote && message.term === held && votedFor !== to) {
      return ['durable-before-send', `a vote for ${to} is sent with a vote for ${votedFor} on disk`];
    }
    const claimed = 'matchIndex' in message ? message.matchIndex : 0;
    if (claimed > heldIndex) {
      return ['durable-before-send', `entries up to ${claimed} are acknowledged with ${heldIndex} on disk`];
    }
  }
  return null;
}

/**
 * Checks that the entry at `durableIndex` is really on disk, since the node acknowledges it and counts it
 * towards a commit.
 */
function checkDurable(mirror: DiskMirror, { durability, log }: RaftState): Finding | null {
  const { durableIndex } = durability;
  const term = getTermAtIndex(log, durableIndex);
  if (term === null || durableIndex === 0 || hasDurableEntry(mirror, durableIndex, term)) return null;
  return [
    'durable-before-send',
    `treats entry ${durableIndex} of term ${term} as durable, but it is not on disk`,
  ];
}

function checkIndexes(history: NodeHistory, state: RaftState): Finding | null {
  const { appliedIndex, commitIndex, log } = state;
  const snapshotIndex = state.snapshot?.index ?? 0;
  const last = lastIndex(log);
  if (snapshotIndex > appliedIndex || appliedIndex > commitIndex || commitIndex > last) {
    return [
      'index-order',
      `snapshot ${snapshotIndex}, applied ${appliedIndex}, committed ${commitIndex}, last ${last}`,
    ];
  }
  if (commitIndex < history.commitIndex || appliedIndex < history.appliedIndex) {
    const before = `committed ${history.commitIndex}, applied ${history.appliedIndex}`;
    return ['commit-monotonic', `from ${before} to committed ${commitIndex}, applied ${appliedIndex}`];
  }
  return null;
}

function remember(history: NodeHistory, state: RaftState): void {
  history.term = state.currentTerm;
  history.votedFor = state.votedFor;
  history.isLeader = state.role.name === 'leader';
  history.lastIndex = lastIndex(state.log);
  history.offset = state.log.offset;
  history.commitIndex = state.commitIndex;
  history.appliedIndex = state.appliedIndex;
  history.dispatchedIndex = state.dispatchedIndex;
}

function areEqual(a: Uint8Array | null, b: Uint8Array | null): boolean {
  return a === null || b === null ? a === b : equalBytes(a, b);
}
