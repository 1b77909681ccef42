import { admitJump, type NodeId, nextInt, note, type Reign, record } from '../../core/index.js';
import { answerAllRetry, tellLeader } from '../client/index.js';
import {
  grantLease,
  lastIndex,
  ownerOf,
  promise,
  recordLeaderSpeed,
  type Speed,
  writeHardState,
} from '../log/index.js';
import { fetchMissing, learnAccepted } from './learner.js';
import { isBound } from './lease.js';
import { type Accept, type Heartbeat, type Prepare, type SlotProposal, sizeOf } from './messages.js';
import {
  electionTimer,
  heartbeatTimer,
  type MultiPaxosState,
  openBytesMax,
  promisedKey,
  type Step,
  send,
  slotKey,
} from './state.js';

/**
 * Maximum total size of the accepted values that are not known to be chosen. Several leaders can each leave
 * `maxOpenBytes` behind, so correct servers can reach it. The first unchosen slot is exempt: choosing it is
 * the only way to free space.
 */
const acceptedBytesMax = 2 * openBytesMax;

/**
 * Handles Prepare (phase 1b) for all slots at once. The promise reports the proposals accepted in slots not
 * known to be chosen. It also carries `chosenIndex`, because the new leader must not propose in slots up to
 * that index.
 */
export function onPrepare(step: Step, from: NodeId, { ballot, after }: Prepare): void {
  const { state } = step;
  if (!isOwn(state, from, ballot)) return;
  if (ballot < state.promised || isBound(step, from)) return refuse(step, from, ballot);
  if (ballot > state.promised) {
    stepDown(step, null);
    raisePromise(step, ballot);
    note(step, 'promised', { to: from, ballot });
  }
  resetElectionTimer(step);
  const chosenIndex = lastIndex(state.log);
  const { told, isWhole } = acceptedAfter(state, Math.max(after, chosenIndex));
  // Wait until everything that the promise reports is durable.
  promise(
    step,
    from,
    { type: 'promise', ballot, chosenIndex, accepted: told, isWhole },
    state.durability.lastWrite,
  );
}

function acceptedAfter(
  { accepted, options }: MultiPaxosState,
  after: number,
): { readonly told: readonly SlotProposal[]; readonly isWhole: boolean } {
  const told: SlotProposal[] = [];
  let bytes = 0;
  // Integer keys are enumerated in ascending order.
  for (const [key, proposal] of Object.entries(accepted)) {
    const slot = Number(key);
    if (slot <= after) continue;
    bytes += sizeOf(proposal.value);
    const isFull = told.length === options.valuesPerMessageMax || bytes > options.bytesPerMessageMax;
    if (isFull && told.length > 0) return { told, isWhole: false };
    told.push({ slot, ...proposal });
  }
  return { told, isWhole: true };
}

/**
 * Handles Accept (phase 2b) for a run of consecutive slots. It acknowledges them once they are durable, even
 * if earlier slots are missing.
 */
export function onAccept(step: Step, from: NodeId, message: Accept): void {
  const { ballot, slot, values, chosenIndex } = message;
  const { state } = step;
  if (!followLeader(step, from, ballot, chosenIndex)) return;
  const { window } = state.options;
  const firstUnchosen = lastIndex(state.log) + 1;
  let bytes = Object.values(state.accepted).reduce((sum, { value }) => sum + sizeOf(value), 0);
  let count = 0;
  for (const value of values) {
    const at = slot + count;
    // The disk key of this slot still belongs to an earlier slot that is not in the log yet.
    if (at >= firstUnchosen + window) break;
    const previous = state.accepted[at];
    if (at >= firstUnchosen && previous?.ballot !== ballot) {
      const growth = sizeOf(value) - sizeOf(previous?.value);
      if (at > firstUnchosen && growth > 0 && bytes + growth > acceptedBytesMax) break;
      bytes += growth;
      state.accepted[at] = { ballot, value };
      record(step, { kind: 'set', key: slotKey(at, window), value: { slot: at, ballot, value } });
    }
    count += 1;
  }
  if (count > 0) promise(step, from, { type: 'accepted', ballot, slot, count }, state.durability.lastWrite);
}

export function onHeartbeat(step: Step, from: NodeId, message: Heartbeat): void {
  const { ballot, round, chosenIndex, speed } = message;
  if (!followLeader(step, from, ballot, chosenIndex, speed)) return;
  if (round > 0) promise(step, from, { type: 'heard', ballot, round });
}

/**
 * Accepts the owner of `ballot` as leader and learns the slots that it reports as chosen. Returns false if
 * the ballot is invalid or below the promise.
 */
function followLeader(step: Step, from: NodeId, ballot: Reign, chosenIndex: number, speed?: Speed): boolean {
  const { state } = step;
  if (!isOwn(state, from, ballot)) return false;
  if (ballot < state.promised) {
    refuse(step, from, ballot);
    return false;
  }
  if (ballot > state.promised) raisePromise(step, ballot);
  if (from !== state.self) {
    if (state.leader !== from || state.role.name !== 'acceptor') stepDown(step, from);
    recordLeaderSpeed(step, ballot, speed);
    grantLease(state, step.now, from);
    state.inVain = 0;
    resetElectionTimer(step);
    learnAccepted(step, ballot, chosenIndex);
    if (lastIndex(state.log) < chosenIndex) fetchMissing(step, from);
  }
  return true;
}

/**
 * Reverts to the acceptor role and records the new leader, if known. A former leader asks its clients to
 * retry.
 */
export function stepDown(step: Step, leader: NodeId | null): void {
  const { state, effects } = step;
  const { role } = state;
  const isNews = leader !== null && leader !== state.leader;
  state.role = { name: 'acceptor' };
  state.leader = leader;
  if (isNews) tellLeader(step);
  if (role.name !== 'leading') return;
  effects.push({ type: 'cancelTimer', timer: heartbeatTimer });
  answerAllRetry(step, role);
  resetElectionTimer(step);
}

export function raisePromise(step: Step, ballot: Reign): void {
  step.state.promised = ballot;
  writeHardState(step, promisedKey, ballot);
}

/** Maximum number of times that the upper bound of the election timeout doubles after failed ballots. */
const doublingsMax = 4;

/** Restarts the election timer with a random timeout, so that two servers rarely start phase 1 together. */
export function resetElectionTimer(step: Step): void {
  const { random, options, inVain } = step.state;
  const mostMs = options.electionTimeoutMaxMs * 2 ** Math.min(Math.max(0, inVain - 1), doublingsMax);
  const afterMs = nextInt(random, options.electionTimeoutMinMs, mostMs);
  step.effects.push({ type: 'setTimer', timer: electionTimer, afterMs });
}

/** Returns whether the sender owns the ballot and the ballot is not an implausibly large jump. */
function isOwn(state: MultiPaxosState, from: NodeId, ballot: Reign): boolean {
  return ownerOf(ballot, state.voters) === from && admitJump(state, ballot, state.promised);
}

/** Rejects a ballot. A rejection makes no promise, so it does not wait for a disk write. */
function refuse(step: Step, to: NodeId, ballot: Reign): void {
  const { promised } = step.state;
  note(step, 'ballot-refused', { to, ballot, promised });
  send(step, to, { type: 'refused', ballot, promised });
}
