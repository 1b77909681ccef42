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
} from '../core/index.js';
import * as logs from './log.js';
import type { AppendEntries, AppendEntriesRejected } from './messages.js';
import { rejectPendingRequests, respondToLeadershipTransfer } from './requests.js';
import {
  appendToLog,
  commitTimerName,
  commitUpTo,
  heartbeatTimerName,
  persistHardState,
  type RaftStepContext,
  resetElectionTimer,
  truncateLog,
} from './step.js';

/** Adopts a higher term, clears the vote and converts to follower (section 5.1). */
export function adoptTerm(step: RaftStepContext, term: Epoch, from: NodeId): void {
  const { state } = step;
  assert(term > state.currentTerm, 'an adopted term is higher than the current term');
  const { role, leader } = state;
  if (role.name !== 'follower')
    addTraceNote(step, 'stepped-down', { was: role.name, reason: 'higher-term', term, from });
  else if (leader !== null) addTraceNote(step, 'term-raised', { term, from, leader });
  state.currentTerm = term;
  state.votedFor = null;
  persistHardState(step);
  becomeFollower(step, null);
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
  becomeFollower(step, from);
  respondToLeadershipTransfer(step);
  state.leaderActiveUntil = step.now + state.options.electionTimeoutMinMs;
  resetElectionTimer(step);
  return true;
}

/** Handles an AppendEntries RPC (Figure 2). */
export function onAppendEntries(step: RaftStepContext, from: NodeId, message: AppendEntries): void {
  const { state } = step;
  if (!acceptLeader(step, from)) return;
  const { prevLogIndex, entries, leaderCommit, round } = message;
  const conflict = state.installing === null ? findConflict(step, message) : conflictAtLogEnd(step);
  if (conflict !== null) {
    const { currentTerm: term } = state;
    sendWhenDurable(step, from, {
      type: 'appendEntriesResponse',
      success: false,
      term,
      prevLogIndex,
      ...conflict,
      round,
    });
    return;
  }
  const write = storeEntries(step, message);
  const matched = prevLogIndex + entries.length;
  const commitIndex = Math.min(leaderCommit, matched);
  commitUpTo(step, commitIndex);
  // New entries are acknowledged once they are durable. Existing entries are acknowledged only up to the
  // current durable index.
  const matchIndex = write > 0 ? matched : Math.min(matched, state.durability.durableIndex);
  const term = state.currentTerm;
  const response = { type: 'appendEntriesResponse', success: true, matchIndex, round, term } as const;
  sendWhenDurable(step, from, response, write);
}

type Conflict = Pick<AppendEntriesRejected, 'conflictTerm' | 'conflictIndex'>;

/**
 * Performs the AppendEntries consistency check (section 5.3). Returns null if the entry at `prevLogIndex` has
 * the term `prevLogTerm`. Otherwise it returns a hint about where the leader should retry.
 */
function findConflict(step: RaftStepContext, { prevLogIndex, prevLogTerm }: AppendEntries): Conflict | null {
  const { log, commitIndex } = step.state;
  // With all rules on, committed entries match the leader's log. Compacted ones cannot be compared.
  const knownToMatch = hasDisabledRules(step.state) ? log.offset : commitIndex;
  if (prevLogIndex <= knownToMatch) return null;
  if (prevLogIndex > logs.lastIndex(log)) return conflictAtLogEnd(step);
  if (isRuleDisabled(step.state, 'log-consistency-check')) return null;
  const conflictTerm = logs.getTermAtIndex(log, prevLogIndex);
  if (conflictTerm === prevLogTerm) return null;
  const conflictIndex = Math.max(logs.findFirstIndexWithSameTerm(log, prevLogIndex), knownToMatch + 1);
  return { conflictTerm, conflictIndex };
}

function conflictAtLogEnd(step: RaftStepContext): Conflict {
  return { conflictTerm: null, conflictIndex: logs.lastIndex(step.state.log) + 1 };
}

/**
 * Deletes entries that conflict with the leader's and appends the new ones (Figure 2, AppendEntries rules 3
 * and 4). Returns the id of the disk write, or 0 if there are no new entries.
 */
function storeEntries(step: RaftStepContext, { prevLogIndex, entries }: AppendEntries): number {
  const { state } = step;
  const { log } = state;
  const known = countExistingEntries(log, prevLogIndex, entries);
  if (known === entries.length) return 0;
  const firstNew: Index = prevLogIndex + known + 1;
  const last = logs.lastIndex(log);
  if (firstNew <= last) {
    if (hasDisabledRules(state)) state.commitIndex = Math.min(state.commitIndex, firstNew - 1);
    assert(firstNew > state.commitIndex, 'a committed entry is never truncated');
    const data = { from: firstNew, to: last, term: logs.getTermAtIndex(log, firstNew) };
    addTraceNote(step, 'log-truncated', data);
    truncateLog(step, firstNew);
  }
  return appendToLog(step, entries.slice(known));
}

/** Returns how many leading `entries` are already in the log or its snapshot. */
function countExistingEntries(log: logs.Log, prevLogIndex: Index, entries: readonly logs.LogEntry[]): number {
  let known = Math.min(entries.length, Math.max(0, log.offset - prevLogIndex));
  while (logs.getTermAtIndex(log, prevLogIndex + known + 1) === entries[known]?.term) known += 1;
  return known;
}
