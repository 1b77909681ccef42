import { assert, compareIds, type NodeId } from '../../core/index.js';
import { maxIncarnationsPerOrigin, maxTrackedOrigins } from '../limits.js';
import { getStreamKey, isInStream, type MessageId, type SenderStreamId } from '../messages.js';
import type { MessageStore, StreamReceiveState } from '../state.js';
import { addIntegersFromOneTo, addToRanges, rangesContain } from './ranges.js';
import { dropStreamMessages } from './store.js';

/**
 * Returns whether the message has been received. Messages from an incarnation that is too old to be tracked
 * count as received.
 */
export function hasReceived(store: MessageStore, id: MessageId): boolean {
  if (isIncarnationTooOld(store, id)) return true;
  const stream = findStream(store, id);
  return stream !== null && rangesContain(stream.ranges, id.sequence);
}

/**
 * Returns whether this incarnation of the origin is too old to be tracked. Its messages are neither stored
 * nor delivered.
 */
export function isIncarnationTooOld(
  store: MessageStore,
  { origin, originIncarnation }: SenderStreamId,
): boolean {
  const incarnations = incarnationsOf(store, origin) ?? [];
  return incarnations.length >= maxIncarnationsPerOrigin && originIncarnation < (incarnations[0] ?? 0);
}

export function findStream({ streams }: MessageStore, streamId: SenderStreamId): StreamReceiveState | null {
  const key = getStreamKey(streamId);
  return Object.hasOwn(streams, key) ? (streams[key] ?? null) : null;
}

/**
 * Marks a message as received, and returns the record of what has been received from its sender. Returns null
 * if the sender is new and too many senders are already tracked.
 */
export function markReceived(store: MessageStore, id: MessageId): StreamReceiveState | null {
  const stream = findStream(store, id) ?? openStream(store, id);
  if (stream === null) return null;
  addToRanges(stream.ranges, id.sequence);
  return stream;
}

/**
 * Frees the records of the origins that have no stored or buffered message, if the table is full. Only invented
 * origins can fill it, and they must not lock out a member that has yet to broadcast.
 */
export function forgetIdleOriginsIfFull(store: MessageStore, self: NodeId): void {
  if (store.originCount < maxTrackedOrigins) return;
  for (const [origin, incarnations] of Object.entries(store.incarnations)) {
    if (origin === self || Object.hasOwn(store.usage, origin)) continue;
    const keys = incarnations.map((originIncarnation) => getStreamKey({ origin, originIncarnation }));
    if (keys.some((key) => store.streams[key]?.held !== 0)) continue;
    for (const key of keys) delete store.streams[key];
    delete store.incarnations[origin];
    store.originCount -= 1;
  }
}

/**
 * Records an incarnation of a sender that a peer's digest mentions. Nodes keep only each sender's newest
 * incarnations, and this makes them agree on which those are. Otherwise peers would keep resending messages
 * that this node discards.
 */
export function recordSenderIncarnation(store: MessageStore, streamId: SenderStreamId): void {
  const isOfUse = incarnationsOf(store, streamId.origin) !== null && !isIncarnationTooOld(store, streamId);
  if (isOfUse && findStream(store, streamId) === null) openStream(store, streamId);
}

/**
 * Stops waiting for a sender's oldest missing messages if its received sequence numbers form more than `max`
 * ranges. Returns the skipped range, which now counts as received, or null if nothing was skipped.
 */
export function skipOldestSequenceGap(
  { ranges }: StreamReceiveState,
  max: number,
): { from: number; to: number } | null {
  const [first, second] = ranges;
  if (ranges.length <= max || first === undefined || second === undefined) return null;
  const gap = first[0] > 1 ? { from: 1, to: first[0] - 1 } : { from: first[1] + 1, to: second[0] - 1 };
  addIntegersFromOneTo(ranges, gap.to);
  return gap;
}

function incarnationsOf({ incarnations }: MessageStore, origin: NodeId): number[] | null {
  return Object.hasOwn(incarnations, origin) ? (incarnations[origin] ?? null) : null;
}

/**
 * Creates the receive state for one incarnation of a sender, discarding the sender's oldest incarnation if
 * there are too many. Returns null if the table of tracked senders is full.
 */
function openStream(
  store: MessageStore,
  { origin, originIncarnation }: SenderStreamId,
): StreamReceiveState | null {
  let incarnations = incarnationsOf(store, origin);
  if (incarnations === null) {
    if (store.originCount >= maxTrackedOrigins) return null;
    store.originCount += 1;
    incarnations = [];
    store.incarnations[origin] = incarnations;
  }
  incarnations.push(originIncarnation);
  incarnations.sort((a, b) => a - b);
  const oldest = incarnations.length > maxIncarnationsPerOrigin ? incarnations.shift() : undefined;
  if (oldest !== undefined) forgetStream(store, { origin, originIncarnation: oldest });
  const stream: StreamReceiveState = {
    origin,
    originIncarnation,
    ranges: [],
    nextDelivery: 1,
    held: 0,
    waitsSince: null,
  };
  store.streams[getStreamKey(stream)] = stream;
  return stream;
}

/**
 * Discards everything that is kept for one incarnation of a sender, including its stored and buffered
 * messages. Otherwise anti-entropy would resend those messages for ever to neighbours that no longer accept
 * them.
 */
function forgetStream(store: MessageStore, streamId: SenderStreamId): void {
  const stream = findStream(store, streamId);
  assert(stream !== null, 'a tracked incarnation must have a stream');
  delete store.streams[getStreamKey(streamId)];
  dropStreamMessages(store, streamId);
  for (const [key, { message }] of Object.entries(store.held))
    if (isInStream(message, streamId)) delete store.held[key];
  store.heldCount -= stream.held;
}

/** Returns the receive state of every tracked incarnation of every sender, sorted by key. */
export function getSortedStreams({
  streams,
}: MessageStore): (readonly [key: string, stream: StreamReceiveState])[] {
  return Object.entries(streams).sort(([a], [b]) => compareIds(a, b));
}
