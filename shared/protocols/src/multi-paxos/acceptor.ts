import { notifyLocalClientOfLeader, respondWithRetryToAllPending } from '../common/client/index.js';
import {
  getBallotOwner,
  getStaggeredTimeout,
  lastIndex,
  sendWhenDurable,
  writeHardState,
} from '../common/log/index.js';
import {
  addDiskOp,
  addTraceNote,
  type Epoch,
  mayAdoptPeerCounter,
  type NodeId,
  nextInt,
} from '../core/index.js';
import {
  type ClockSpeed,
  grantLease,
  isCandidateBlockedByLease,
  recordLeaderClockSpeed,
} from './extensions/lease.js';
import { fetchMissingChosenValues, learnFromAcceptedValues } from './learner.js';
import {
  type Accept,
  getValueSizeBytes,
  type Heartbeat,
  type Prepare,
  type SlotProposal,
} from './messages.js';
import {
  electionTimerName,
  getSlotStorageKey,
  heartbeatTimerName,
  type MultiPaxosState,
  type MultiPaxosStepContext,
  maxProposedSlotBytes,
  promisedBallotStorageKey,
  sendMessage,
} from './state.js';

/**
 * Maximum total bytes of accepted values that an acceptor holds before it learns that they are chosen. The
 * first unchosen slot is exempt from the limit, because choosing it is the only way to free space.
 */
const maxAcceptedBytes = 2 * maxProposedSlotBytes;

/**
 * Handles Prepare (phase 1b) for all slots at once. The promise reports the index up to which all slots are
 * known to be chosen, and the proposals accepted in later slots.
 */
export function onPrepare(step: MultiPaxosStepContext, from: NodeId, { ballot, after }: Prepare): void {
  const { state } = step;
  if (!isValidBallot(state, from, ballot)) return;
  if (ballot < state.promised || mustRejectCandidate(step, from)) return refuse(step, from, ballot);
  if (ballot > state.promised) {
    stepDown(step, null);
    raisePromisedBallot(step, ballot);
    addTraceNote(step, 'promised', { to: from, ballot });
  }
  resetElectionTimer(step);
  const chosenIndex = lastIndex(state.log);
  const { reported, isWhole } = acceptedAfter(state, Math.max(after, chosenIndex));
  // Wait until everything that the promise reports is durable.
  sendWhenDurable(
    step,
    from,
    { type: 'promise', ballot, chosenIndex, accepted: reported, isWhole },
    state.durability.lastWrite,
  );
}

function acceptedAfter(
  { accepted, options }: MultiPaxosState,
  after: number,
): { readonly reported: readonly SlotProposal[]; readonly isWhole: boolean } {
  const reported: SlotProposal[] = [];
  let bytes = 0;
  // Integer keys are enumerated in ascending order.
  for (const [key, proposal] of Object.entries(accepted)) {
    const slot = Number(key);
    if (slot <= after) continue;
    bytes += getValueSizeBytes(proposal.value);
    const isFull = reported.length === options.valuesPerMessageMax || bytes > options.bytesPerMessageMax;
    if (isFull && reported.length > 0) return { reported, isWhole: false };
    reported.push({ slot, ...proposal });
  }
  return { reported, isWhole: true };
}

/**
 * Handles Accept (phase 2b) for a run of consecutive slots. It acknowledges them once they are durable, even
 * if earlier slots are missing.
 */
export function onAccept(step: MultiPaxosStepContext, from: NodeId, message: Accept): void {
  const { ballot, slot, values, chosenIndex } = message;
  const { state } = step;
  if (!followLeader(step, from, ballot, chosenIndex)) return;
  const { window } = state.options;
  const firstUnchosen = lastIndex(state.log) + 1;
  let bytes = Object.values(state.accepted).reduce((sum, { value }) => sum + getValueSizeBytes(value), 0);
  let count = 0;
  for (const value of values) {
    const at = slot + count;
    // The disk key of this slot still belongs to an earlier slot that is not in the log yet.
    if (at >= firstUnchosen + window) break;
    const previous = state.accepted[at];
    if (at >= firstUnchosen && previous?.ballot !== ballot) {
      const growth = getValueSizeBytes(value) - getValueSizeBytes(previous?.value);
      if (at > firstUnchosen && growth > 0 && bytes + growth > maxAcceptedBytes) break;
      bytes += growth;
      state.accepted[at] = { ballot, value };
      addDiskOp(step, {
        kind: 'set',
        key: getSlotStorageKey(at, window),
        value: { slot: at, ballot, value },
      });
    }
    count += 1;
  }
  if (count > 0)
    sendWhenDurable(step, from, { type: 'accepted', ballot, slot, count }, state.durability.lastWrite);
}

export function onHeartbeat(step: MultiPaxosStepContext, from: NodeId, message: Heartbeat): void {
  const { ballot, round, chosenIndex, speed } = message;
  if (!followLeader(step, from, ballot, chosenIndex, speed)) return;
  if (round > 0) sendWhenDurable(step, from, { type: 'heartbeatAck', ballot, round });
}

/**
 * Accepts the owner of `ballot` as leader and learns the slots that it reports as chosen. Returns false if
 * the ballot is invalid or below the promise.
 */
function followLeader(
  step: MultiPaxosStepContext,
  from: NodeId,
  ballot: Epoch,
  chosenIndex: number,
  speed?: ClockSpeed,
): boolean {
  const { state } = step;
  if (!isValidBallot(state, from, ballot)) return false;
  if (ballot < state.promised) {
    refuse(step, from, ballot);
    return false;
  }
  if (ballot > state.promised) raisePromisedBallot(step, ballot);
  if (from !== state.self) {
    if (state.leader !== from || state.role.name !== 'acceptor') stepDown(step, from);
    recordLeaderClockSpeed(step, ballot, speed);
    grantLease(state, step.now, from);
    state.failedBallots = 0;
    resetElectionTimer(step);
    learnFromAcceptedValues(step, ballot, chosenIndex);
    if (lastIndex(state.log) < chosenIndex) fetchMissingChosenValues(step, from);
  }
  return true;
}

/**
 * Reverts to the acceptor role and records the new leader, if known. A former leader asks its clients to
 * retry.
 */
export function stepDown(step: MultiPaxosStepContext, leader: NodeId | null): void {
  const { state, effects } = step;
  const { role } = state;
  const isNewLeader = leader !== null && leader !== state.leader;
  state.role = { name: 'acceptor' };
  state.leader = leader;
  if (isNewLeader) notifyLocalClientOfLeader(step);
  if (role.name !== 'leading') return;
  effects.push({ type: 'cancelTimer', timer: heartbeatTimerName });
  respondWithRetryToAllPending(step, role);
  resetElectionTimer(step);
}

export function raisePromisedBallot(step: MultiPaxosStepContext, ballot: Epoch): void {
  step.state.promised = ballot;
  writeHardState(step, promisedBallotStorageKey, ballot);
}

/** Maximum number of times that the upper bound of the election timeout doubles after failed ballots. */
const maxBackoffDoublings = 4;

/** Restarts the election timer with a random timeout, so that two servers rarely start phase 1 together. */
export function resetElectionTimer(step: MultiPaxosStepContext, isFirstStart = false): void {
  const { random, options, failedBallots, voters } = step.state;
  const maxTimeoutMs =
    options.electionTimeoutMaxMs * 2 ** Math.min(Math.max(0, failedBallots - 1), maxBackoffDoublings);
  const afterMs = nextInt(random, options.electionTimeoutMinMs, maxTimeoutMs);
  // The timeout must outlast this server's lease grant.
  const staggered =
    options.fastElections &&
    getStaggeredTimeout(step.state, voters, isFirstStart, options.electionTimeoutMinMs + 1);
  step.effects.push({ type: 'setTimer', timer: electionTimerName, afterMs, ...staggered });
}

/** Returns whether the sender owns the ballot and the ballot is not an implausibly large jump. */
function isValidBallot(state: MultiPaxosState, from: NodeId, ballot: Epoch): boolean {
  return getBallotOwner(ballot, state.voters) === from && mayAdoptPeerCounter(state, ballot, state.promised);
}

/** Rejects a ballot. A rejection makes no promise, so it does not wait for a disk write. */
function refuse(step: MultiPaxosStepContext, to: NodeId, ballot: Epoch): void {
  const { promised } = step.state;
  addTraceNote(step, 'ballot-refused', { to, ballot, promised });
  sendMessage(step, to, { type: 'refused', ballot, promised });
}

/**
 * Returns whether this server must reject `candidate` because another leader is active. This stops a
 * rejoining server from disrupting the cluster.
 */
export function mustRejectCandidate({ state, now }: MultiPaxosStepContext, candidate: NodeId): boolean {
  const { grant, self, role } = state;
  return role.name === 'leading' ? candidate !== self : isCandidateBlockedByLease(candidate, grant, now);
}
