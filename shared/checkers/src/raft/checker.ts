import {
  type DiskContents,
  type Effect,
  type Epoch,
  evictOldest,
  type Index,
  type NodeId,
  type ProcessEvent,
} from '@quorate/protocols/core';
import { getTermAtIndex, type LogEntry, lastIndex, lastTerm } from '@quorate/protocols/raft/log.js';
import type { RaftMessage } from '@quorate/protocols/raft/messages.js';
import type { RaftState } from '@quorate/protocols/raft/state.js';
import {
  type CheckedStep,
  earlierLeader,
  isSameCommand,
  LogChecker,
  type LogHistory,
} from '../common/log-checker.js';
import { type DiskMirror, getDurableLastIndexAfterWrite } from '../core/index.js';
import {
  type ConfigurationTracker,
  type ConfigurationTransition,
  checkConfigurationChanges,
  checkCurrentConfiguration,
  createConfigurationTracker,
  getLatestTrackedConfiguration,
  hasQuorum,
  updateConfigurationTracker,
} from './configuration-tracker.js';
import {
  checkDurableBeforeSend,
  checkDurableIndex,
  getPersistedTermAndVote,
  hasDurableEntry,
} from './disk-checks.js';
import { type InvariantFinding, raftInvariants } from './invariants.js';

/** A node's configurations, term, vote and role before the step being checked. */
type RaftHistory = {
  readonly seen: ConfigurationTracker;
  term: Epoch;
  votedFor: NodeId | null;
  isLeader: boolean;
  /** The progress of each follower, if the node was the leader. */
  readonly followers: Map<NodeId, { readonly matchIndex: Index; readonly hasLostEntries: boolean }>;
};

type NodeHistory = LogHistory & RaftHistory;

type LoggedEntry = { readonly term: Epoch; readonly prevTerm: Epoch; readonly command: Uint8Array | null };

/**
 * Checks Raft's safety invariants after each step. The cost depends on the entries that the step appends or
 * commits, not on the log's length.
 */
export class RaftInvariantChecker extends LogChecker<RaftState, RaftMessage, RaftHistory> {
  private readonly leaders = new Map<Epoch, NodeId>();
  /**
   * Every entry that has appeared in any log, by index. An index is pruned once all nodes have compacted it.
   */
  private readonly logged = new Map<Index, LoggedEntry[]>();
  /** The highest index that any leader has committed, and the term in which it was committed. */
  private highestCommit: CommitPoint = { index: 0, term: 0 };
  /**
   * The current leaders and their logs at election time, so that commits observed later can be checked
   * against those logs.
   */
  private readonly currentLeaders = new Map<NodeId, ElectedLog>();
  /** The durable votes of the most recent terms, by term and voter. */
  private readonly votes = new Map<Epoch, Map<NodeId, NodeId>>();

  private readonly quorumSize: number;

  constructor(voters: readonly NodeId[], quorumSize = 0) {
    super(voters, {
      invariants: raftInvariants,
      agreement: 'state-machine-safety',
      comparesEpochs: true,
      hasSpareNodes: true,
    });
    this.quorumSize = quorumSize;
  }

  assumeHistory(_node: NodeId, { log }: DiskContents): void {
    let prevTerm = 0;
    for (const { index, value } of log) {
      const entry = value as LogEntry;
      this.checkMatching(index, entry, prevTerm);
      this.leaders.set(entry.term, earlierLeader);
      prevTerm = entry.term;
    }
  }

  override afterCrash(node: NodeId): void {
    super.afterCrash(node);
    this.currentLeaders.delete(node);
  }

  protected getLog({ log }: RaftState): RaftState['log'] {
    return log;
  }

  protected createHistory(): RaftHistory {
    return {
      seen: createConfigurationTracker(this.voters),
      term: 0,
      votedFor: null,
      isLeader: false,
      followers: new Map(),
    };
  }

  protected checkStep({
    node,
    history,
    state,
    event,
    effects,
  }: CheckedStep<RaftState, RaftMessage, RaftHistory>): InvariantFinding | null {
    this.rememberVote(node, history.mirror);
    // After a restart, the term and vote are compared only with what the node had on disk.
    if (event.type === 'start') remember(history, getPersistedTermAndVote(history.mirror), false);
    const entered = updateConfigurationTracker(history.seen, this.voters, event, effects);
    const found =
      checkTermAndVote(history, state) ??
      checkVote(state, event, effects) ??
      this.checkElection(node, history, state) ??
      checkConfigurationChanges(state, entered) ??
      checkCurrentConfiguration(history.seen, state, effects) ??
      checkAppendOnly(history, state, effects) ??
      this.checkMatchIndexes(history, state) ??
      checkDurableBeforeSend(history.mirror, effects) ??
      checkDurableIndex(history.mirror, state) ??
      this.checkAppends(state, effects) ??
      this.checkCommit(node, history, state, entered);
    remember(history, state, state.role.name === 'leader');
    return found;
  }

  protected forget(index: Index): void {
    this.logged.delete(index);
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

  private checkElection(node: NodeId, history: NodeHistory, state: RaftState): InvariantFinding | null {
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
        this.quorumSize,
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

  private checkComplete(node: NodeId): InvariantFinding | null {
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

  /** Checks that `matchIndex` never decreases (Figure 2), and that entries recorded as lost really are. */
  private checkMatchIndexes(history: NodeHistory, state: RaftState): InvariantFinding | null {
    const { followers } = history;
    const { role, currentTerm } = state;
    if (!history.isLeader || history.term !== currentTerm) followers.clear();
    if (role.name !== 'leader') return null;
    for (const [node, { matchIndex, hasLostEntries }] of Object.entries(role.progress)) {
      const before = followers.get(node) ?? { matchIndex: 0, hasLostEntries: false };
      followers.set(node, { matchIndex, hasLostEntries });
      if (matchIndex < before.matchIndex)
        return [
          'match-index-monotonic',
          `the matchIndex of ${node} decreased from ${before.matchIndex} to ${matchIndex} in term ${currentTerm}`,
        ];
      if (hasLostEntries && !before.hasLostEntries && this.hasDurableEntry(node, matchIndex))
        return [
          'match-index-monotonic',
          `entry ${matchIndex} is recorded as lost, but ${node} has it on disk`,
        ];
    }
    return null;
  }

  private hasDurableEntry(node: NodeId, index: Index): boolean {
    const mirror = this.nodes.get(node)?.mirror;
    return mirror !== undefined && getDurableLastIndexAfterWrite(mirror, 0) >= index;
  }

  private checkAppends(state: RaftState, effects: readonly Effect<RaftMessage>[]): InvariantFinding | null {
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
  private checkMatching(index: Index, entry: LogEntry, prevTerm: Epoch): InvariantFinding | null {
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
    if (same.prevTerm === prevTerm && isSameCommand(same.command, command)) return null;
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
  ): InvariantFinding | null {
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
    if (!hasQuorum(configuration, holds, this.quorumSize)) {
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
}

/** Number of terms for which votes are retained. Any election ends long before its votes are evicted. */
const maxVoteTerms = 256;

type CommitPoint = { readonly index: Index; readonly term: Epoch };

type ElectedLog = {
  readonly term: Epoch;
  readonly offset: Index;
  readonly epochRuns: readonly (readonly [Index, Epoch])[];
};

function checkTermAndVote(history: NodeHistory, state: RaftState): InvariantFinding | null {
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
): InvariantFinding | null {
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

function checkAppendOnly(
  history: NodeHistory,
  state: RaftState,
  effects: readonly Effect<RaftMessage>[],
): InvariantFinding | null {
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

function remember(
  history: RaftHistory,
  { currentTerm, votedFor }: Pick<RaftState, 'currentTerm' | 'votedFor'>,
  isLeader: boolean,
): void {
  history.term = currentTerm;
  history.votedFor = votedFor;
  history.isLeader = isLeader;
}
