import {
  beginWrites,
  completeWrites,
  createMirror,
  type DiskMirror,
  type Effect,
  equalBytes,
  forgetOldest,
  type Index,
  type InvariantChecker,
  lastIndexHeldBy,
  type NodeId,
  type ProcessEvent,
  type Reign,
  type Violation,
} from '../../core/index.js';
import { type LogEntry, lastIndex, lastTerm, termAt } from './log.js';
import type { RaftMessage } from './messages.js';
import { hardStateHeldBy, hardStateOf, holdsDurably } from './mirror.js';
import { type RuleName, rules } from './rules.js';
import {
  createSeen,
  type EnteredNow,
  followStep,
  holdsQuorum,
  isNextOf,
  newestSeen,
  type SeenConfigurations,
  sameConfiguration,
  seenAt,
} from './seen-configurations.js';
import type { RaftState, SnapshotMeta } from './state.js';

type NodeMemory = {
  readonly mirror: DiskMirror;
  readonly seen: SeenConfigurations;
  term: Reign;
  votedFor: NodeId | null;
  isLeader: boolean;
  lastIndex: Index;
  offset: Index;
  commitIndex: Index;
  appliedIndex: Index;
  handedIndex: Index;
};

type Logged = { readonly term: Reign; readonly prevTerm: Reign; readonly command: Uint8Array | null };
type Committed = { readonly term: Reign; readonly command: Uint8Array | null };
type Found = readonly [rule: RuleName, why: string];

/**
 * Checks Raft's safety invariants after each step. The cost depends on the entries that the step appends or
 * commits, not on the log's length.
 */
export class RaftChecker implements InvariantChecker<RaftState, RaftMessage> {
  readonly rules = rules;
  readonly #voters: readonly NodeId[];
  readonly #nodes = new Map<NodeId, NodeMemory>();
  readonly #leaders = new Map<Reign, NodeId>();
  /**
   * Every entry that has appeared in any log, by index. An index is pruned once all nodes have compacted it.
   */
  readonly #logged = new Map<Index, Logged[]>();
  readonly #committed = new Map<Index, Committed>();
  /** The highest index that any leader has committed, and the term in which it was committed. */
  #counted: Counted = { index: 0, term: 0 };
  /**
   * The current leaders and their logs at election time, so that commits observed later can be checked
   * against those logs.
   */
  readonly #leading = new Map<NodeId, Elected>();
  /** The durable votes of the most recent terms, by term and voter. */
  readonly #votes = new Map<Reign, Map<NodeId, NodeId>>();
  #forgotten: Index = 0;

  constructor(voters: readonly NodeId[]) {
    this.#voters = voters;
    for (const node of voters) this.#memoryOf(node);
  }

  afterStep(
    node: NodeId,
    state: RaftState,
    event: ProcessEvent<RaftMessage>,
    effects: readonly Effect<RaftMessage>[],
  ): Violation | null {
    const memory = this.#memoryOf(node);
    completeWrites(memory.mirror, event);
    this.#rememberVote(node, memory.mirror);
    if (event.type === 'start') forgetVolatile(memory, state);
    if (event.type === 'snapshotInstalled') memory.handedIndex = event.index;
    beginWrites(memory.mirror, effects);
    const entered = followStep(memory.seen, this.#voters, event, effects);
    const found =
      checkTermAndVote(memory, state) ??
      checkVote(state, event, effects) ??
      this.#checkElection(node, memory, state) ??
      checkChanges(state, entered) ??
      checkInForce(memory.seen, state, effects) ??
      checkAppendOnly(memory, state, effects) ??
      checkPromises(memory.mirror, effects) ??
      checkDurable(memory.mirror, state) ??
      this.#checkAppends(state, effects) ??
      this.#checkCommit(node, memory, state, entered) ??
      this.#checkApplied(memory, effects) ??
      checkIndexes(memory, state);
    remember(memory, state);
    if (memory.offset > this.#forgotten) this.#forget();
    return found === null ? null : { rule: found[0], node, why: found[1] };
  }

  afterCrash(node: NodeId): void {
    const memory = this.#nodes.get(node);
    if (memory === undefined) return;
    // A write in progress may or may not survive. The next `start` event shows which did.
    memory.mirror.pending.length = 0;
    memory.isLeader = false;
    this.#leading.delete(node);
  }

  #memoryOf(node: NodeId): NodeMemory {
    let memory = this.#nodes.get(node);
    if (memory === undefined) {
      memory = freshMemory(this.#voters);
      this.#nodes.set(node, memory);
    }
    return memory;
  }

  #rememberVote(node: NodeId, mirror: DiskMirror): void {
    const { currentTerm, votedFor } = hardStateOf(mirror);
    if (votedFor === null) return;
    let votes = this.#votes.get(currentTerm);
    if (votes === undefined) {
      votes = new Map();
      this.#votes.set(currentTerm, votes);
      forgetOldest(this.#votes, votedTermsMax);
    }
    votes.set(node, votedFor);
  }

  #checkElection(node: NodeId, memory: NodeMemory, state: RaftState): Found | null {
    if (state.role.name !== 'leader') {
      this.#leading.delete(node);
      return null;
    }
    const term = state.currentTerm;
    if (memory.isLeader && memory.term === term) return null;
    const { offset, runs } = state.log;
    this.#leading.set(node, { term, offset, runs: runs.map(([first, runTerm]) => [first, runTerm]) });
    const other = this.#leaders.get(term);
    if (other !== undefined) return ['election-safety', `${other} and ${node} are both leaders of term ${term}`];
    this.#leaders.set(term, node);
    const votes = this.#votes.get(term);
    if (!holdsQuorum(newestSeen(memory.seen).configuration, (voter) => votes?.get(voter) === node)) {
      const voters = [...(votes ?? [])].filter(([, votedFor]) => votedFor === node).map(([voter]) => voter);
      return ['election-needs-quorum', `${node} became leader of term ${term} with votes from only (${voters.join(', ')})`];
    }
    return this.#checkComplete(node);
  }

  #checkComplete(node: NodeId): Found | null {
    const elected = this.#leading.get(node);
    const { index, term } = this.#counted;
    // Compacted entries are already committed, and a leader need not have entries that are committed in later
    // terms.
    if (elected === undefined || index <= elected.offset || elected.term <= term) return null;
    // By Log Matching, a log that has the last committed entry also has all earlier ones.
    if (elected.runs.findLast(([first]) => first <= index)?.[1] === term) return null;
    return [
      'leader-completeness',
      `${node} is leader of term ${elected.term} without entry ${index}, which was committed in term ${term}`,
    ];
  }

  #checkAppends(state: RaftState, effects: readonly Effect<RaftMessage>[]): Found | null {
    for (const effect of effects) {
      if (effect.type !== 'persist') continue;
      let previous: Reign | null = null;
      for (const op of effect.ops) {
        if (op.kind !== 'append') continue;
        const entry = op.value as LogEntry;
        const prevTerm: Reign | null = previous ?? termAt(state.log, op.index - 1);
        previous = entry.term;
        const found = this.#checkMatching(op.index, entry, prevTerm ?? 0);
        if (found !== null) return found;
      }
    }
    return null;
  }

  /**
   * Checks Log Matching by induction: entries with the same index and term must have the same command and the
   * same preceding term.
   */
  #checkMatching(index: Index, entry: LogEntry, prevTerm: Reign): Found | null {
    const command = entry.kind === 'command' ? entry.command : null;
    let logged = this.#logged.get(index);
    if (logged === undefined) {
      logged = [];
      this.#logged.set(index, logged);
    }
    const same = logged.find(({ term }) => term === entry.term);
    if (same === undefined) {
      logged.push({ term: entry.term, prevTerm, command });
      return null;
    }
    if (same.prevTerm === prevTerm && areEqual(same.command, command)) return null;
    return ['log-matching', `two logs contain entry ${index} of term ${entry.term}, but differ at or before it`];
  }

  #checkCommit(
    node: NodeId,
    memory: NodeMemory,
    state: RaftState,
    entered: readonly EnteredNow[],
  ): Found | null {
    const { commitIndex, log, role } = state;
    if (commitIndex <= memory.commitIndex) return null;
    const term = termAt(log, commitIndex);
    if (role.name !== 'leader') {
      if (commitIndex <= this.#counted.index) return null;
      return ['commit-needs-quorum', `${node} commits ${commitIndex}, which no leader has committed`];
    }
    if (term !== state.currentTerm) {
      return [
        'commit-needs-quorum',
        `${node} commits ${commitIndex} of term ${term} by counting replicas in term ${state.currentTerm}`,
      ];
    }
    const holds = (voter: NodeId): boolean => {
      const mirror = this.#nodes.get(voter)?.mirror;
      return mirror !== undefined && holdsDurably(mirror, commitIndex, term);
    };
    // Use the configuration from before this step, because the commit itself may have triggered a new one.
    const { configuration } = entered[0]?.before ?? newestSeen(memory.seen);
    if (!holdsQuorum(configuration, holds)) {
      const holders = [...this.#nodes.keys()].filter(holds).join(', ');
      return ['commit-needs-quorum', `${node} commits ${commitIndex}, which is durable only on (${holders})`];
    }
    if (commitIndex > this.#counted.index) this.#counted = { index: commitIndex, term };
    for (const other of this.#leading.keys()) {
      const found = this.#checkComplete(other);
      if (found !== null) return found;
    }
    return null;
  }

  #checkApplied(memory: NodeMemory, effects: readonly Effect<RaftMessage>[]): Found | null {
    for (const effect of effects) {
      if (effect.type !== 'commit') continue;
      for (const { index, reign: term, command } of effect.entries) {
        if (index !== memory.handedIndex + 1) {
          return ['state-machine-safety', `entry ${index} is applied after ${memory.handedIndex}`];
        }
        memory.handedIndex = index;
        const before = this.#committed.get(index);
        if (before === undefined) {
          this.#committed.set(index, { term, command });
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

  #forget(): void {
    let lowest = Number.POSITIVE_INFINITY;
    for (const { offset, lastIndex: last, mirror } of this.#nodes.values()) {
      // Skip nodes with empty logs, such as those waiting to be added, which would otherwise block pruning.
      if (last > 0) lowest = Math.min(lowest, offset, mirror.offset);
    }
    for (let index = this.#forgotten + 1; index <= lowest; index++) {
      this.#logged.delete(index);
      this.#committed.delete(index);
    }
    this.#forgotten = Math.max(this.#forgotten, lowest);
  }
}

/** Number of terms for which votes are retained. Any election ends long before its votes are evicted. */
const votedTermsMax = 256;

type Counted = { readonly index: Index; readonly term: Reign };
type Elected = {
  readonly term: Reign;
  readonly offset: Index;
  readonly runs: readonly (readonly [Index, Reign])[];
};

function freshMemory(voters: readonly NodeId[]): NodeMemory {
  return {
    mirror: createMirror(),
    seen: createSeen(voters),
    term: 0,
    votedFor: null,
    isLeader: false,
    lastIndex: 0,
    offset: 0,
    commitIndex: 0,
    appliedIndex: 0,
    handedIndex: 0,
  };
}

/** Resets a node's history after a restart. Monotonicity is then checked against the durable state only. */
function forgetVolatile(memory: NodeMemory, state: RaftState): void {
  const { currentTerm, votedFor } = hardStateOf(memory.mirror);
  memory.term = currentTerm;
  memory.votedFor = votedFor;
  memory.isLeader = false;
  memory.commitIndex = state.commitIndex;
  memory.appliedIndex = state.appliedIndex;
  memory.handedIndex = state.handedIndex;
}

function checkTermAndVote(memory: NodeMemory, state: RaftState): Found | null {
  const { currentTerm, votedFor } = state;
  if (currentTerm < memory.term) return ['term-never-back', `from term ${memory.term} to ${currentTerm}`];
  if (currentTerm === memory.term && memory.votedFor !== null && votedFor !== memory.votedFor) {
    return ['one-vote-a-term', `voted for ${memory.votedFor} and ${votedFor} in term ${currentTerm}`];
  }
  return null;
}

/**
 * Checks the election restriction (section 5.4.1) on each vote, because a wrong vote only rarely elects an
 * incomplete leader.
 */
function checkVote(
  { log }: RaftState,
  event: ProcessEvent<RaftMessage>,
  effects: readonly Effect<RaftMessage>[],
): Found | null {
  if (event.type !== 'deliver' || event.message.type !== 'requestVote') return null;
  const { lastLogTerm, lastLogIndex } = event.message;
  const [term, index] = [lastTerm(log), lastIndex(log)];
  const isBehind = lastLogTerm < term || (lastLogTerm === term && lastLogIndex < index);
  const votes = effects.some(
    (effect) =>
      effect.type === 'send' && effect.message.type === 'requestVoteResponse' && effect.message.voteGranted,
  );
  if (!votes || !isBehind) return null;
  const why = `votes for ${event.from}, whose last entry is ${lastLogIndex} of term ${lastLogTerm}, although its own is ${index} of term ${term}`;
  return ['vote-for-newer-logs', why];
}

/** Checks the configuration entries that a leader appends. Followers only copy them. */
function checkChanges(state: RaftState, entered: readonly EnteredNow[]): Found | null {
  const { role, commitIndex, currentTerm, log } = state;
  if (role.name !== 'leader') return null;
  for (const { before, now } of entered) {
    if (before.index > commitIndex) {
      const why = `appends a configuration at ${now.index} while the one at ${before.index} is not committed`;
      return ['one-change-at-a-time', why];
    }
    if (termAt(log, commitIndex) !== currentTerm) {
      const why = `appends a configuration at ${now.index} while the last committed entry, ${commitIndex}, is from term ${termAt(log, commitIndex)}`;
      return ['change-needs-own-commit', why];
    }
    if (!isNextOf(before.configuration, now.configuration)) {
      return ['joint-first', `the configuration at ${now.index} is not a valid successor of the one at ${before.index}`];
    }
  }
  return null;
}

function checkInForce(
  seen: SeenConfigurations,
  state: RaftState,
  effects: readonly Effect<RaftMessage>[],
): Found | null {
  const { index, configuration } = newestSeen(seen);
  if (configuration !== state.configuration && !sameConfiguration(configuration, state.configuration)) {
    return ['configuration-in-force', `uses a configuration other than the latest one, at entry ${index}`];
  }
  for (const effect of effects) {
    if (effect.type !== 'takeSnapshot') continue;
    const meta = effect.meta as SnapshotMeta;
    const held = seenAt(seen, effect.index);
    const { index: carried, configuration: shown } = meta.configuration;
    if (held === null || (held.index === carried && sameConfiguration(held.configuration, shown))) continue;
    const why = `the snapshot at ${effect.index} contains the wrong configuration, from entry ${carried}`;
    return ['configuration-in-force', why];
  }
  return null;
}

function checkAppendOnly(
  memory: NodeMemory,
  state: RaftState,
  effects: readonly Effect<RaftMessage>[],
): Found | null {
  if (!memory.isLeader || state.role.name !== 'leader' || memory.term !== state.currentTerm) return null;
  const cut = effects.some(
    (effect) => effect.type === 'persist' && effect.ops.some(({ kind }) => kind === 'truncateFrom'),
  );
  if (!cut && lastIndex(state.log) >= memory.lastIndex) return null;
  return [
    'leader-append-only',
    `a leader's log of ${memory.lastIndex} entries was truncated to ${lastIndex(state.log)}`,
  ];
}

/**
 * Checks that the term, vote and entries behind each message are durable when it is sent. PreVote requests
 * are exempt.
 */
function checkPromises(mirror: DiskMirror, effects: readonly Effect<RaftMessage>[]): Found | null {
  for (const effect of effects) {
    if (effect.type !== 'send' || !('term' in effect.message) || effect.message.type === 'requestPreVote')
      continue;
    const { message, to, after = 0 } = effect;
    const { currentTerm: held, votedFor } = hardStateHeldBy(mirror, after);
    const heldIndex = lastIndexHeldBy(mirror, after);
    if (message.term > held)
      return ['promise-needs-disk', `${message.type} of term ${message.term} is sent with term ${held} on disk`];
    const isVote = message.type === 'requestVoteResponse' && message.voteGranted;
    if (isVote && message.term === held && votedFor !== to) {
      return ['promise-needs-disk', `a vote for ${to} is sent with a vote for ${votedFor} on disk`];
    }
    const claimed = 'matchIndex' in message ? message.matchIndex : 0;
    if (claimed > heldIndex) {
      return ['promise-needs-disk', `entries up to ${claimed} are acknowledged with ${heldIndex} on disk`];
    }
  }
  return null;
}

/**
 * Checks that the entry at `durableIndex` is really on disk, since the node acknowledges it and counts it
 * towards a commit.
 */
function checkDurable(mirror: DiskMirror, { durability, log }: RaftState): Found | null {
  const { durableIndex } = durability;
  const term = termAt(log, durableIndex);
  if (term === null || durableIndex === 0 || holdsDurably(mirror, durableIndex, term)) return null;
  return ['promise-needs-disk', `treats entry ${durableIndex} of term ${term} as durable, but it is not on disk`];
}

function checkIndexes(memory: NodeMemory, state: RaftState): Found | null {
  const { appliedIndex, commitIndex, log } = state;
  const snapshotIndex = state.snapshot?.index ?? 0;
  const last = lastIndex(log);
  if (snapshotIndex > appliedIndex || appliedIndex > commitIndex || commitIndex > last) {
    return [
      'index-order',
      `snapshot ${snapshotIndex}, applied ${appliedIndex}, committed ${commitIndex}, last ${last}`,
    ];
  }
  if (commitIndex < memory.commitIndex || appliedIndex < memory.appliedIndex) {
    const before = `committed ${memory.commitIndex}, applied ${memory.appliedIndex}`;
    return ['commit-never-back', `from ${before} to committed ${commitIndex}, applied ${appliedIndex}`];
  }
  return null;
}

function remember(memory: NodeMemory, state: RaftState): void {
  memory.term = state.currentTerm;
  memory.votedFor = state.votedFor;
  memory.isLeader = state.role.name === 'leader';
  memory.lastIndex = lastIndex(state.log);
  memory.offset = state.log.offset;
  memory.commitIndex = state.commitIndex;
  memory.appliedIndex = state.appliedIndex;
  memory.handedIndex = state.handedIndex;
}

function areEqual(a: Uint8Array | null, b: Uint8Array | null): boolean {
  return a === null || b === null ? a === b : equalBytes(a, b);
}
