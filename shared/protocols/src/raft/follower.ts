import { notifyLocalClientOfLeader } from '../common/client/index.js';
import { sendWhenDurable } from '../common/log/index.js';
import {
  addTraceNote,
  assert,
  type Epoch,
  hasDisabledRules,
  type Index,
  isRuleDisabled,
  type NodeId,
  type WriteId,
} from '../core/index.js';
import * as logs from './log.js';
import type { AppendEntries, AppendEntriesRejected } from './messages.js';
import { rejectPendingRequests, respondToLeadershipTransfer } from './requests.js';
import type { RaftReason } from './rules.js';
import type { RaftState } from './state.js';
import {
  appendToLog,
  commitTimerName,
  commitUpTo,
  explain,
  heartbeatTimerName,
  persistHardState,
  type RaftStepContext,
  resetElectionTimer,
  truncateLog,
} from './step.js';

/** Adopts a higher term, clears the vote and converts to follower (section 5.1). */
export function adoptTerm(step: RaftStepContext, term: Epoch, from: NodeId): RaftReason {
  const { state } = step;
  assert(term > state.currentTerm, 'an adopted term is higher than the current term');
  const { role, leader } = state;
  if (role.name !== 'follower')
    addTraceNote(step, 'stepped-down', { was: role.name, reason: 'higher-term', term, from });
  else if (leader !== null) addTraceNote(step, 'term-raised', { term, from, leader });
  const ownTerm = state.currentTerm;
  state.currentTerm = term;
  state.votedFor = null;
  persistHardState(step);
  becomeFollower(step, null);
  return { code: 'higher-term', term, ownTerm, was: role.name };
}

/**
 * Converts to follower. A former leader also responds to its pending client requests and restarts its
 * election timer.
 */
export function becomeFollower(step: RaftStepContext, leader: NodeId | null): void {
  const { state } = step;
  const { role } = state;
  state.role = { name: 'follower' };
  const isNewLeader = leader !== null && leader !== state.leader;
  state.leader = leader;
  if (isNewLeader) notifyLocalClientOfLeader(step);
  if (role.name !== 'leader') return;
  rejectPendingRequests(step, role);
  step.effects.push({ type: 'cancelTimer', timer: heartbeatTimerName });
  if (role.noticeIndex !== null) step.effects.push({ type: 'cancelTimer', timer: commitTimerName });
  resetElectionTimer(step);
}

/** Makes the leader step down within its current term. */
export function stepDown(step: RaftStepContext, reason: 'no-quorum' | 'clock-jumped' | 'removed'): void {
  addTraceNote(step, 'stepped-down', { was: 'leader', reason, term: step.state.currentTerm, from: null });
  explain(step, { code: reason });
  becomeFollower(step, null);
}

/**
 * Accepts `from` as the leader of the current term: converts to follower (section 5.2) and resets the
 * election timer. Returns false if this node is itself the leader of that term, which only a Byzantine node
 * can cause.
 */
export function acceptLeader(step: RaftStepContext, from: NodeId): boolean {
  const { state } = step;
  if (state.role.name === 'leader') {
    addTraceNote(step, 'second-leader', { from, term: state.currentTerm });
    return false;
  }
  if (state.leader !== from) explain(step, { code: 'leader-followed', term: state.currentTerm });
  becomeFollower(step, from);
  respondToLeadershipTransfer(step);
  state.leaderActiveUntil = step.now + state.options.electionTimeoutMinMs;
  resetElectionTimer(step);
  return true;
}

/** Handles an AppendEntries RPC (Figure 2). */
export function onAppendEntries(step: RaftStepContext, from: NodeId, message: AppendEntries): RaftReason {
  const { state } = step;
  const { currentTerm: term } = state;
  const { prevLogIndex, entries, leaderCommit, round } = message;
  if (!acceptLeader(step, from)) return { code: 'second-leader', term };
  // A rejection would only make the leader send the same entries again at once.
  const contradiction = findCommittedConflict(state, message);
  if (contradiction !== null) return contradiction;
  const conflict = findConflict(step, message);
  if (conflict !== null) {
    const rejection = { type: 'appendEntriesResponse', success: false, term, prevLogIndex } as const;
    sendWhenDurable(step, from, { ...rejection, ...suggestRetry(state, conflict), round });
    return conflict;
  }
  const { write, reason } = storeEntries(step, message);
  const matched = prevLogIndex + entries.length;
  const commitIndex = Math.min(leaderCommit, matched);
  if (commitIndex > state.commitIndex)
    explain(step, { code: 'commit-learned', leaderCommit, index: commitIndex });
  commitUpTo(step, commitIndex);
  // New entries are acknowledged once they are durable. Existing entries are acknowledged only up to the
  // current durable index.
  const matchIndex = write > 0 ? matched : Math.min(matched, state.durability.durableIndex);
  const response = { type: 'appendEntriesResponse', success: true, matchIndex, round, term } as const;
  sendWhenDurable(step, from, response, write);
  return reason;
}

/**
 * Returns the reason to ignore a leader whose log differs from an entry that this node knows to be committed, or
 * null. Only a fault outside Raft's model, such as a lost disk, produces such a leader.
 */
function findCommittedConflict(
  state: RaftState,
  { prevLogIndex, prevLogTerm, entries }: AppendEntries,
): RaftReason | null {
  if (hasDisabledRules(state)) return null;
  const last = Math.min(state.commitIndex, prevLogIndex + entries.length);
  for (let index = Math.max(prevLogIndex, state.log.offset, 1); index <= last; index++) {
    const term = entries[index - prevLogIndex - 1]?.term ?? prevLogTerm;
    const ownTerm = logs.requireTermAtIndex(state.log, index);
    if (term !== ownTerm) return { code: 'committed-entry-kept', index, term, ownTerm };
  }
  return null;
}

/**
 * Performs the AppendEntries consistency check (section 5.3). Returns null if the entry at `prevLogIndex` has
 * the term `prevLogTerm`, and otherwise the reason to reject the message.
 */
function findConflict(
  step: RaftStepContext,
  { prevLogIndex, prevLogTerm }: AppendEntries,
): RaftReason | null {
  const { state } = step;
  if (state.installing !== null) return { code: 'installing-snapshot' };
  if (prevLogIndex <= getIndexKnownToMatch(state)) return null;
  const ownLastIndex = logs.lastIndex(state.log);
  if (prevLogIndex > ownLastIndex) return { code: 'entry-missing', prevLogIndex, ownLastIndex };
  const ownTerm = logs.requireTermAtIndex(state.log, prevLogIndex);
  if (ownTerm === prevLogTerm) return null;
  const mismatch = { prevLogIndex, prevLogTerm, ownTerm };
  if (!isRuleDisabled(state, 'log-consistency-check')) return { code: 'term-mismatch', ...mismatch };
  explain(step, { code: 'mismatch-unchecked', ...mismatch });
  return null;
}

/** With all rules on, committed entries match the leader's log. Those in a snapshot can never be replaced. */
function getIndexKnownToMatch(state: RaftState): Index {
  return hasDisabledRules(state) ? ((state.taking ?? state.snapshot)?.index ?? 0) : state.commitIndex;
}

/** Returns a hint about where the leader should retry, which saves it a round trip for each entry. */
function suggestRetry(
  state: RaftState,
  conflict: RaftReason,
): Pick<AppendEntriesRejected, 'conflictTerm' | 'conflictIndex'> {
  if (conflict.code !== 'term-mismatch')
    return { conflictTerm: null, conflictIndex: logs.lastIndex(state.log) + 1 };
  const firstOfTerm = logs.findFirstIndexWithSameTerm(state.log, conflict.prevLogIndex);
  return {
    conflictTerm: conflict.ownTerm,
    conflictIndex: Math.max(firstOfTerm, getIndexKnownToMatch(state) + 1),
  };
}

/**
 * Deletes entries that conflict with the leader's and appends the new ones (Figure 2, AppendEntries rules 3
 * and 4). `write` is the id of the disk write, or 0 if there are no new entries.
 */
function storeEntries(
  step: RaftStepContext,
  { prevLogIndex, prevLogTerm, entries }: AppendEntries,
): { readonly write: WriteId; readonly reason: RaftReason } {
  const { log } = step.state;
  const known = countExistingEntries(step.state, prevLogIndex, entries);
  const [first, last] = [prevLogIndex + known + 1, prevLogIndex + entries.length];
  const firstNew = entries[known];
  if (firstNew === undefined)
    return { write: 0, reason: known === 0 ? { code: 'heartbeat' } : { code: 'entries-known', last } };
  const ownTerm = logs.getTermAtIndex(log, prevLogIndex);
  const reason: RaftReason =
    first <= logs.lastIndex(log)
      ? deleteEntriesFrom(step, first, firstNew.term)
      : { code: 'entries-stored', prevLogIndex, prevLogTerm, ownTerm, first, last };
  return { write: appendToLog(step, entries.slice(known)), reason };
}

/** Deletes the entries from `index` on, where the leader's entry has another `term`. */
function deleteEntriesFrom(step: RaftStepContext, index: Index, term: Epoch): RaftReason {
  const { state } = step;
  if (hasDisabledRules(state)) state.commitIndex = Math.min(state.commitIndex, index - 1);
  assert(index > state.commitIndex, 'a committed entry is never truncated');
  const ownTerm = logs.requireTermAtIndex(state.log, index);
  addTraceNote(step, 'log-truncated', { from: index, to: logs.lastIndex(state.log), term: ownTerm });
  truncateLog(step, index);
  return { code: 'entries-replaced', index, term, ownTerm };
}

/** Returns how many leading `entries` are already in the log or its snapshot. */
function countExistingEntries(
  state: RaftState,
  prevLogIndex: Index,
  entries: readonly logs.LogEntry[],
): number {
  const { log } = state;
  const fixed = hasDisabledRules(state) ? getIndexKnownToMatch(state) : log.offset;
  let known = Math.min(entries.length, Math.max(0, fixed - prevLogIndex));
  while (logs.getTermAtIndex(log, prevLogIndex + known + 1) === entries[known]?.term) known += 1;
  return known;
}
