import { maxWindowSize } from '../common/broadcast/schemas.js';
import {
  createSequenceSet,
  findMissingSequenceNumbers,
  hasSequenceNumber,
  type SequenceNumberSet,
} from '../common/broadcast/sequence-set.js';
import { majority, type NodeId } from '../core/index.js';
import { acceptBufferedMessages, getNextSequenceToWrite } from './delivery.js';
import {
  getLastRelayableIndex,
  maxBackoffFactor,
  mergeSequenceNumbers,
  mustSendBroadcastsOfOrigin,
  recordMessagesHeldByPeer,
  scheduleAcknowledgement,
  scheduleLogRescanForPeer,
  sendMissingMessages,
  toOriginSequenceNumbers,
} from './links.js';
import type { DigestMessage, EvictedMessagesNotice } from './messages.js';
import {
  getOwnProperty,
  isSuspected,
  type OriginState,
  type PeerState,
  type ReliableBroadcastState,
} from './state.js';
import { appendEntry, getOrCreateOriginState, type ReliableBroadcastStepContext, send } from './step.js';

/*
 * Anti-entropy: a node that was down or partitioned recovers missed messages from any peer that has them, or
 * learns that no peer has them any more.
 */

export const antiEntropyTimerName = 'sync';
/**
 * Maximum number of sequence numbers that are examined or declared lost at a time, which bounds the work that
 * one message can cause.
 */
const maxSequencesPerPass = 4_096;

/** Sends a peer a digest of all the messages that this node has. */
export function sendDigest(step: ReliableBroadcastStepContext, to: NodeId, asks: boolean): void {
  const holdings = Object.entries(step.state.origins).map(([name, { have }]) =>
    toOriginSequenceNumbers(name, have),
  );
  const { erasedAfter } = step.state;
  send(step, to, { type: 'digest', holdings, asks, ...(erasedAfter > 0 && { erasedAfter }) });
}

/**
 * Starts an anti-entropy round by sending a digest to every connected peer. Each peer responds with the
 * messages that this node lacks.
 */
export function onAntiEntropyTimeout(step: ReliableBroadcastStepContext): void {
  const { state } = step;
  state.settledIndex = state.roundIndex;
  state.roundIndex = state.durableIndex;
  for (const [node, { isUp }] of Object.entries(state.peers)) if (isUp) sendDigest(step, node, false);
  setAntiEntropyTimer(step);
}

export function setAntiEntropyTimer(step: ReliableBroadcastStepContext): void {
  const { syncEveryMs } = step.state.options;
  if (syncEveryMs > 0)
    step.effects.push({ type: 'setTimer', timer: antiEntropyTimerName, afterMs: syncEveryMs });
}

export function onDigest(
  step: ReliableBroadcastStepContext,
  from: NodeId,
  peer: PeerState,
  { holdings, asks, erasedAfter = 0 }: DigestMessage,
): void {
  const { state } = step;
  if (erasedAfter > peer.erasedAfter) {
    for (const origin of Object.keys(peer.has)) delete peer.has[origin];
    peer.erasedAfter = erasedAfter;
    peer.isSynced = false;
  }
  recordMessagesHeldByPeer(state, peer, holdings);
  if (asks) sendDigest(step, from, false);
  const isFirst = !peer.isSynced;
  peer.isSynced = true;
  peer.serveUpTo = Math.max(peer.serveUpTo, isFirst ? state.durableIndex : getLastRelayableIndex(state));
  scheduleLogRescanForPeer(peer);
  sendMissingMessages(step, from, peer);
  sendEvictedMessagesNotice(step, from, peer);
}

/**
 * Sends a peer a `dropped` notice, which lists messages that the peer lacks and this node can no longer
 * supply.
 */
export function sendEvictedMessagesNotice(
  step: ReliableBroadcastStepContext,
  to: NodeId,
  peer: PeerState,
): void {
  const holdings = Object.entries(step.state.origins).flatMap(([name, origin]) => {
    const lost = findUnavailable(peer, name, origin);
    return lost === null ? [] : [toOriginSequenceNumbers(name, lost)];
  });
  if (holdings.length > 0) send(step, to, { type: 'dropped', holdings });
}

/**
 * Returns whether a peer lacks messages that this node should send to it but has already evicted from its
 * store.
 */
export function peerLacksEvictedMessages(state: ReliableBroadcastState, peer: PeerState): boolean {
  return Object.entries(state.origins).some(
    ([name, origin]) =>
      mustSendBroadcastsOfOrigin(state, name) && findUnavailable(peer, name, origin) !== null,
  );
}

/**
 * Returns the earliest of an origin's messages that the peer lacks and this node no longer stores, or null if
 * there are none.
 */
function findUnavailable(
  peer: PeerState,
  name: NodeId,
  { have, messages }: OriginState,
): SequenceNumberSet | null {
  const has = getOwnProperty(peer.has, name) ?? createSequenceSet();
  const lost = createSequenceSet();
  const last = Math.min(have.upTo, has.upTo + maxSequencesPerPass);
  for (let sequence = has.upTo + 1; sequence <= last && lost.ahead.length < maxWindowSize; sequence++) {
    if (messages[sequence] !== undefined || hasSequenceNumber(has, sequence)) continue;
    // A run that directly follows the peer's watermark is represented by a single number.
    if (sequence === Math.max(has.upTo, lost.upTo) + 1) lost.upTo = sequence;
    else lost.ahead.push(sequence);
  }
  for (const sequence of have.ahead) {
    const isLost = messages[sequence] === undefined && !hasSequenceNumber(has, sequence);
    if (isLost && lost.ahead.length < maxWindowSize) lost.ahead.push(sequence);
  }
  return lost.upTo === 0 && lost.ahead.length === 0 ? null : lost;
}

export function onEvictedMessagesNotice(
  step: ReliableBroadcastStepContext,
  peer: PeerState,
  { holdings }: EvictedMessagesNotice,
): void {
  for (const { origin, upTo, ahead } of holdings) {
    delete peer.dropped[origin];
    mergeSequenceNumbers(peer.dropped, origin, { upTo, ahead });
    scheduleAcknowledgement(peer, origin);
    abandonLostMessages(step, origin);
  }
}

/** Records in the log which of an origin's broadcasts can no longer be recovered. */
function abandonLostMessages(step: ReliableBroadcastStepContext, name: NodeId): void {
  const { state } = step;
  const origin = getOrCreateOriginState(state, name);
  if (origin === null) return;
  // Limit each pass, because a peer can claim any number and numbers beyond a gap are stored individually.
  // The rest is abandoned when the peer reports it again.
  const last = Math.min(lastDropped(state, name), origin.delivered.upTo + maxSequencesPerPass);
  const isLost = (sequence: number): boolean =>
    sequence <= last && isMissing(origin, sequence) && isMessageLost(step, name, sequence);
  requestFromHolders(step, name, origin, last);
  if (state.options.fifo) return abandonInOrder(step, name, origin, isLost);
  for (const first of findMissingSequenceNumbers(origin.have, last, maxSequencesPerPass)) {
    // Beyond a gap that may still be filled, abandon at most one window, so that the `ahead` list stays
    // small.
    const end = first === origin.have.upTo + 1 ? last : origin.have.upTo + state.options.windowMax;
    if (first <= end && isLost(first))
      writeMissed(step, name, origin, first, (sequence) => sequence <= end && isLost(sequence));
  }
}

/**
 * Requests an evicted message from the peers that still have it, by sending them a digest. Requests to each
 * peer are rate-limited, so that digests and `dropped` notices cannot trigger each other in a tight loop.
 */
function requestFromHolders(
  step: ReliableBroadcastStepContext,
  name: NodeId,
  origin: OriginState,
  last: number,
): void {
  const { state } = step;
  const first = findMissingSequenceNumbers(origin.have, last, maxSequencesPerPass).find((sequence) =>
    isMissing(origin, sequence),
  );
  if (first === undefined) return;
  for (const [node, peer] of Object.entries(state.peers)) {
    if (!peer.isUp || step.now < peer.nextRequestAtMs || !peerHolds(peer, name, first)) continue;
    peer.nextRequestAtMs = step.now + state.options.retransmitMs;
    sendDigest(step, node, false);
  }
}

/**
 * Records one sender's lost messages in sequence order. Buffered messages that lie between the lost ones are
 * accepted along the way, which preserves FIFO order.
 */
function abandonInOrder(
  step: ReliableBroadcastStepContext,
  name: NodeId,
  origin: OriginState,
  isLost: (sequence: number) => boolean,
): void {
  for (;;) {
    acceptBufferedMessages(step, origin);
    const next = getNextSequenceToWrite(origin);
    if (!isLost(next)) return;
    writeMissed(step, name, origin, next, isLost);
  }
}

/**
 * Appends one `missed` entry to the log, which marks the consecutive messages starting at `first` as
 * permanently lost.
 */
function writeMissed(
  step: ReliableBroadcastStepContext,
  name: NodeId,
  origin: OriginState,
  first: number,
  isLost: (sequence: number) => boolean,
): void {
  let last = first;
  while (last - first < maxSequencesPerPass && isLost(last + 1)) last += 1;
  for (let sequence = first; sequence <= last; sequence++) origin.writing.push(sequence);
  appendEntry(step, { kind: 'missed', origin: name, first, last });
}

function isMissing({ writing, early }: OriginState, sequence: number): boolean {
  return !writing.includes(sequence) && early[sequence] === undefined;
}

/**
 * Returns whether a message is permanently lost. That requires that no reachable peer has it, and one of
 * these:
 * - Its original sender has evicted it.
 * - Its original sender is suspected of having crashed, and another peer has evicted it.
 */
function isMessageLost(step: ReliableBroadcastStepContext, name: NodeId, sequence: number): boolean {
  const { state } = step;
  const reached = Object.entries(state.peers).filter(([node]) => !isSuspected(state, node));
  if (reached.some(([, peer]) => peerHolds(peer, name, sequence))) return false;
  if (hasDropped(getOwnProperty(state.peers, name), name, sequence)) return true;
  if (!isSuspected(state, name) || !canDeclareLost(step, reached)) return false;
  return reached.some(([, peer]) => hasDropped(peer, name, sequence));
}

/**
 * Returns whether this node has replies from enough peers to declare a message lost. Every reachable peer must
 * have sent its digest, and normally a majority of the voters must be reachable. In non-uniform mode, a
 * minority suffices once connectivity has not changed for a while.
 */
function canDeclareLost(
  { state, now }: ReliableBroadcastStepContext,
  reached: readonly (readonly [NodeId, PeerState])[],
): boolean {
  const { self, voters, options, changedAtMs } = state;
  if (reached.some(([, { isSynced }]) => !isSynced)) return false;
  const present = voters.filter((voter) => voter === self || reached.some(([node]) => node === voter));
  if (present.length >= majority(voters.length)) return true;
  return !options.uniform && now - changedAtMs >= maxBackoffFactor * options.retransmitMs;
}

function hasDropped(peer: PeerState | undefined, name: NodeId, sequence: number): boolean {
  const dropped = getOwnProperty(peer?.dropped ?? {}, name);
  return dropped !== undefined && hasSequenceNumber(dropped, sequence);
}

/** Returns whether a peer has reported having a message and has not reported dropping it. */
function peerHolds(peer: PeerState, name: NodeId, sequence: number): boolean {
  const has = getOwnProperty(peer.has, name);
  return has !== undefined && hasSequenceNumber(has, sequence) && !hasDropped(peer, name, sequence);
}

function lastDropped({ peers }: ReliableBroadcastState, name: NodeId): number {
  const ends = Object.values(peers).map(({ dropped }) => endOf(getOwnProperty(dropped, name)));
  return Math.max(0, ...ends);
}

function endOf(received: Readonly<SequenceNumberSet> | undefined): number {
  return received === undefined ? 0 : (received.ahead.at(-1) ?? received.upTo);
}
