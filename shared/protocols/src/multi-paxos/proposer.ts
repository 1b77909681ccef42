import { createLeaderPendingRequests, lastIndex, nextBallot, sendWhenDurable } from '../common/log/index.js';
import { addTraceNote, type Index, majority, mayAdoptPeerCounter, type NodeId } from '../core/index.js';
import { mustRejectCandidate, raisePromisedBallot, resetElectionTimer, stepDown } from './acceptor.js';
import { createLease, noLeaseGrant, recordLeaderClockSpeed } from './extensions/lease.js';
import { beginLeading } from './leader.js';
import { fetchMissingChosenValues } from './learner.js';
import type { BallotRefusedMessage, PromiseMessage, Proposal } from './messages.js';
import {
  electionTimerName,
  type LeaderRoleState,
  type MultiPaxosStepContext,
  type PreparePhaseState,
  sendMessage,
} from './state.js';

/**
 * Starts phase 1a for all slots after the log. The server persists its own promise first, so that it never
 * reuses the ballot after a crash.
 */
export function startBallot(step: MultiPaxosStepContext, above = 0): void {
  const { state } = step;
  const { self, voters } = state;
  stepDown(step, null);
  resetElectionTimer(step);
  // The timer normally outlasts the lease grant, but a user can fire it by hand. Without leases the ballot
  // proceeds and the others reject it.
  if (state.options.leaseReads && mustRejectCandidate(step, self)) return;
  state.grant = noLeaseGrant;
  state.failedBallots += 1;
  const ballot = nextBallot(Math.max(state.promised, above), self, voters);
  // A server must not become leader while it is installing a snapshot.
  if (state.installing !== null) return;
  if (ballot === null) return addTraceNote(step, 'no-ballot-left', { highest: state.promised });
  state.role = { name: 'preparing', ballot, promises: {} };
  raisePromisedBallot(step, ballot);
  addTraceNote(step, 'ballot-begun', { ballot });
  const after = lastIndex(state.log);
  for (const voter of voters) sendWhenDurable(step, voter, { type: 'prepare', ballot, after });
}

export function onPromise(
  step: MultiPaxosStepContext,
  role: PreparePhaseState,
  from: NodeId,
  message: PromiseMessage,
): void {
  if (message.ballot !== role.ballot) return;
  const { chosenIndex, accepted } = message;
  // Promises for duplicate Prepares can arrive in any order, so merge them instead of replacing earlier ones.
  const before = role.promises[from];
  const isWhole = message.isWhole || before?.isWhole === true;
  const reported = before?.accepted ?? [];
  const lastReportedSlot = reported.at(-1)?.slot ?? 0;
  // Ignore slots beyond the acceptor's window, which only a Byzantine node would report.
  const end = chosenIndex + step.state.options.window;
  const more = accepted.filter(({ slot }) => slot > lastReportedSlot && slot <= end);
  reported.push(...more);
  role.promises[from] = {
    chosenIndex: Math.max(chosenIndex, before?.chosenIndex ?? 0),
    isWhole,
    accepted: reported,
  };
  if (!isWhole && more.length > 0) {
    const after = reported.at(-1)?.slot ?? 0;
    sendMessage(step, from, { type: 'prepare', ballot: role.ballot, after });
    // Extend the election, because a promise in many parts can take longer than the timeout.
    resetElectionTimer(step);
  }
  becomeLeaderIfMajorityPromised(step, role);
}

/**
 * Makes this server the leader once a majority has promised and it has fetched every value that they know to
 * be chosen. It then re-proposes the highest-ballot value reported for each later slot.
 */
export function becomeLeaderIfMajorityPromised(step: MultiPaxosStepContext, role: PreparePhaseState): void {
  const { state } = step;
  const promises = Object.entries(role.promises).filter(([, { isWhole }]) => isWhole);
  if (promises.length < majority(state.voters.length) || state.installing !== null) return;
  const [[mostAdvanced, { chosenIndex }] = ['', { chosenIndex: 0 }]] = promises.toSorted(
    ([, a], [, b]) => b.chosenIndex - a.chosenIndex,
  );
  if (lastIndex(state.log) < chosenIndex) return fetchMissingChosenValues(step, mostAdvanced);
  const highestProposals = new Map<Index, Proposal>();
  for (const [, { accepted }] of promises) {
    for (const { slot, ballot, value } of accepted)
      if (ballot > (highestProposals.get(slot)?.ballot ?? 0)) highestProposals.set(slot, { ballot, value });
  }
  const lastRecoveredSlot = Math.max(lastIndex(state.log), ...highestProposals.keys());
  const leading: LeaderRoleState = {
    name: 'leading',
    ballot: role.ballot,
    since: step.now,
    ...createLeaderPendingRequests(),
    open: {},
    openBytes: 0,
    nextSlot: lastIndex(state.log) + 1,
    lastRecoveredSlot,
    lease: createLease(),
    lastResponses: {},
  };
  state.role = leading;
  state.failedBallots = 0;
  state.leader = state.self;
  recordLeaderClockSpeed(step, role.ballot);
  step.effects.push({ type: 'cancelTimer', timer: electionTimerName });
  addTraceNote(step, 'ballot-won', { ballot: role.ballot });
  beginLeading(
    step,
    leading,
    Array.from({ length: lastRecoveredSlot - lastIndex(state.log) }, (_, i) => {
      const slot = lastIndex(state.log) + 1 + i;
      return highestProposals.get(slot)?.value ?? null;
    }),
  );
}

/**
 * Makes a leader whose ballot was rejected start a new ballot above the promised one. Rejections without a
 * higher promise are ignored.
 */
export function onRefused(step: MultiPaxosStepContext, { ballot, promised }: BallotRefusedMessage): void {
  const { role } = step.state;
  if (role.name === 'acceptor' || role.ballot !== ballot || promised <= ballot) return;
  if (!mayAdoptPeerCounter(step.state, promised, ballot)) return;
  // A candidate waits for its timer instead, because two candidates that retry immediately would pre-empt
  // each other for ever.
  if (role.name === 'leading') startBallot(step, promised);
}
