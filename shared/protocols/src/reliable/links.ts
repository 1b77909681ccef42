import { maxWindowSize } from '../common/broadcast/schemas.js';
import {
  addSequenceNumber,
  addSequenceNumbersUpTo,
  createSequenceSet,
  hasSequenceNumber,
  type SequenceNumberSet,
} from '../common/broadcast/sequence-set.js';
import type { Index, NodeId } from '../core/index.js';
import {
  type BroadcastRecord,
  maxBytesPerFrame,
  maxMessagesPerFrame,
  maxRememberedEvictedOrigins,
  type OriginSequenceNumbers,
} from './messages.js';
import { getOwnProperty, isSuspected, type PeerState, type ReliableBroadcastState } from './state.js';
import { getLogEntry, type ReliableBroadcastStepContext, send } from './step.js';
import { isIndexInLog } from './store.js';

/* Reliable links: the responsible node retransmits each message to a peer until the peer acknowledges it. */

export const retransmitTimerName = 'retransmit';
/** Maximum factor by which the retransmission interval grows for a peer that does not answer. */
export const maxBackoffFactor = 16;

/** Sends a peer the messages that it lacks, up to the limit on unacknowledged messages. */
export function sendMissingMessages(step: ReliableBroadcastStepContext, to: NodeId, peer: PeerState): void {
  const { state } = step;
  if (!peer.isUp || !peer.isSynced) return;
  const given: BroadcastRecord[] = [];
  peer.cursor = Math.max(peer.cursor, state.offset);
  while (peer.unacknowledged.length < state.options.windowMax && peer.cursor < state.durableIndex) {
    peer.cursor += 1;
    const entry = getLogEntry(state, peer.cursor);
    if (entry.kind !== 'message' || !peerLacksMessage(peer, entry.message)) continue;
    if (!mustSendBroadcastsOfOrigin(state, entry.message.origin) && peer.cursor > peer.serveUpTo) continue;
    if (peer.unacknowledged.some(({ index }) => index === peer.cursor)) continue;
    if (!isInPeerWindow(peer, entry.message, state.options.windowMax)) {
      peer.hasSkipped = true;
      continue;
    }
    peer.unacknowledged.push({ index: peer.cursor, sentAtMs: step.now });
    given.push(entry.message);
  }
  transmit(step, to, given);
}

/**
 * Returns whether the peer would accept this message, which it does only if the sequence number is not too
 * far ahead. A message that it ignores would never be acknowledged.
 */
function isInPeerWindow(peer: PeerState, { origin, sequence }: BroadcastRecord, windowMax: number): boolean {
  return sequence <= (getOwnProperty(peer.has, origin)?.upTo ?? 0) + windowMax;
}

/** Sends every connected peer the messages that it lacks. */
export function sendMissingMessagesToAll(step: ReliableBroadcastStepContext): void {
  for (const [node, peer] of Object.entries(step.state.peers)) sendMissingMessages(step, node, peer);
}

/**
 * Makes the next send to this peer rescan the whole log. Call it when the messages that the peer has, or the
 * senders that this node relays for, have changed.
 */
export function scheduleLogRescanForPeer(peer: PeerState): void {
  peer.cursor = 0;
  peer.hasSkipped = false;
}

/**
 * Returns whether this node must send the broadcasts of `origin` to peers that lack them. It must if any of
 * these holds:
 * - It is the origin.
 * - It suspects that the origin has crashed (lazy relaying; Cachin et al., algorithm 3.2).
 * - The `eager` option is on (algorithm 3.3).
 * - It is a voter, the origin is not, and anti-entropy is off. Non-voters may have too few links to reach
 *   everyone.
 */
export function mustSendBroadcastsOfOrigin(state: ReliableBroadcastState, origin: NodeId): boolean {
  const { self, voters, options } = state;
  const relaysForNonVoter = options.syncEveryMs === 0 && voters.includes(self) && !voters.includes(origin);
  return options.eager || relaysForNonVoter || origin === state.self || isSuspected(state, origin);
}

/** Retransmits the messages that the peer has not acknowledged in time, with exponential backoff. */
export function retransmit(step: ReliableBroadcastStepContext, to: NodeId, peer: PeerState): void {
  const { state, now } = step;
  const waitMs = state.options.retransmitMs * Math.min(maxBackoffFactor, 2 ** peer.tries);
  peer.unacknowledged = peer.unacknowledged.filter(({ index }) => isIndexInLog(state, index));
  const late: BroadcastRecord[] = [];
  for (const sent of peer.unacknowledged) {
    const entry = getLogEntry(state, sent.index);
    if (entry.kind !== 'message' || now - sent.sentAtMs < waitMs) continue;
    sent.sentAtMs = now;
    late.push(entry.message);
  }
  if (late.length > 0) peer.tries += 1;
  transmit(step, to, late);
}

/** Records the messages that a peer reports having, and removes them from its unacknowledged list. */
export function recordMessagesHeldByPeer(
  state: ReliableBroadcastState,
  peer: PeerState,
  holdings: readonly OriginSequenceNumbers[],
): void {
  for (const { origin, upTo, ahead } of holdings) {
    // A correct node is never more than a window ahead. Larger numbers from a Byzantine peer would exhaust
    // memory.
    const near = ahead.filter((sequence) => sequence <= upTo + maxWindowSize);
    mergeSequenceNumbers(peer.has, origin, { upTo, ahead: near });
  }
  peer.tries = 0;
  if (peer.hasSkipped) scheduleLogRescanForPeer(peer);
  peer.unacknowledged = peer.unacknowledged.filter(({ index }) => {
    if (!isIndexInLog(state, index)) return false;
    const entry = getLogEntry(state, index);
    return entry.kind === 'message' && peerLacksMessage(peer, entry.message);
  });
}

/**
 * Adds sequence numbers to the set that `record` holds for `origin`. If `record` then has too many origins,
 * the oldest is removed.
 */
export function mergeSequenceNumbers(
  record: { [origin: NodeId]: SequenceNumberSet },
  origin: NodeId,
  { upTo, ahead }: Readonly<SequenceNumberSet>,
): void {
  const received = getOwnProperty(record, origin) ?? createSequenceSet();
  record[origin] = received;
  for (const first of Object.keys(record).slice(0, -maxRememberedEvictedOrigins)) delete record[first];
  addSequenceNumbersUpTo(received, upTo);
  for (const sequence of ahead) addSequenceNumber(received, sequence);
}

/** Schedules an acknowledgement to the peer for this origin's messages. */
export function scheduleAcknowledgement(peer: PeerState, origin: NodeId): void {
  peer.pendingAcks[origin] = true;
}

/**
 * Sends the scheduled acknowledgements for messages that are on disk. If more messages from the same sender
 * are still being written, the acknowledgement waits for them, unless `all` is true.
 */
export function sendAcknowledgements(step: ReliableBroadcastStepContext, all: boolean): void {
  const { state } = step;
  for (const [node, peer] of Object.entries(state.peers)) {
    const holdings: OriginSequenceNumbers[] = [];
    for (const name of Object.keys(peer.pendingAcks)) {
      const origin = getOwnProperty(state.origins, name);
      if (origin !== undefined && origin.writing.length > 0 && !all) continue;
      if (origin !== undefined) holdings.push(toOriginSequenceNumbers(name, origin.have));
      delete peer.pendingAcks[name];
    }
    if (holdings.length > 0) send(step, node, { type: 'acknowledge', holdings });
  }
}

export function toOriginSequenceNumbers(
  origin: NodeId,
  { upTo, ahead }: Readonly<SequenceNumberSet>,
): OriginSequenceNumbers {
  return { origin, upTo, ahead: [...ahead] };
}

export function peerLacksMessage(
  peer: PeerState,
  { origin, sequence }: { readonly origin: NodeId; readonly sequence: number },
): boolean {
  const has = getOwnProperty(peer.has, origin);
  return has === undefined || !hasSequenceNumber(has, sequence);
}

/**
 * Sends broadcasts to a peer in batches of limited size. This node's own go in `broadcast` messages, and
 * those of other nodes in `relay` messages.
 */
function transmit(
  step: ReliableBroadcastStepContext,
  to: NodeId,
  messages: readonly BroadcastRecord[],
): void {
  const { self } = step.state;
  sendParts(
    step,
    to,
    'broadcast',
    messages.filter(({ origin }) => origin === self),
  );
  sendParts(
    step,
    to,
    'relay',
    messages.filter(({ origin }) => origin !== self),
  );
}

function sendParts(
  step: ReliableBroadcastStepContext,
  to: NodeId,
  type: 'broadcast' | 'relay',
  messages: readonly BroadcastRecord[],
): void {
  let part: BroadcastRecord[] = [];
  let bytes = 0;
  for (const message of messages) {
    if (part.length === maxMessagesPerFrame || bytes + message.payload.length > maxBytesPerFrame) {
      send(step, to, { type, messages: part });
      part = [];
      bytes = 0;
    }
    part.push(message);
    bytes += message.payload.length;
  }
  if (part.length > 0) send(step, to, { type, messages: part });
}

/**
 * Returns the last log index that is old enough for this node to relay on another sender's behalf. The
 * original sender gets one full anti-entropy round to deliver a message first.
 */
export function getLastRelayableIndex({
  options,
  durableIndex,
  settledIndex,
}: ReliableBroadcastState): Index {
  return options.syncEveryMs === 0 ? durableIndex : settledIndex;
}
