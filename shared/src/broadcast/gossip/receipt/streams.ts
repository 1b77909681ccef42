import { assert, compareIds, type NodeId } from '../../../core/index.js';
import { maxIncarnationsPerOrigin, maxOrigins } from '../limits.js';
import { isInStream, type MessageId, type StreamId, streamKey } from '../messages.js';
import type { MessageStore, StreamState } from '../state.js';
import { addRangeUpTo, addToRanges, rangesContain } from './ranges.js';
import { dropStreamMessages } from './store.js';

/** Returns whether the message has been received. Messages from a forgotten incarnation count as received. */
export function hasReceived(store: MessageStore, id: MessageId): boolean {
  if (isForgotten(store, id)) return true;
  const stream = findStream(store, id);
  return stream !== null && rangesContain(stream.ranges, id.sequence);
}

/**
 * Returns whether this incarnation of the origin is too old to be tracked. Its messages are neither stored
 * nor delivered.
 */
export function isForgotten(store: MessageStore, { origin, originIncarnation }: StreamId): boolean {
  const incarnations = incarnationsOf(store, origin) ?? [];
  return incarnations.length >= maxIncarnationsPerOrigin && originIncarnation < (incarnations[0] ?? 0);
}

export function findStream({ streams }: MessageStore, streamId: StreamId): StreamState | null {
  const key = streamKey(streamId);
  return Object.hasOwn(streams, key) ? (streams[key] ?? null) : null;
}

/**
 * Marks a message as received and returns its stream. Returns null if its origin is new and the origin table
 * is full.
 */
export function markReceived(store: MessageStore, id: MessageId): StreamState | null {
  const stream = findStream(store, id) ?? openStream(store, id);
  if (stream === null) return null;
  addToRanges(stream.ranges, id.sequence);
  return stream;
}

/**
 * Starts tracking an incarnation that a peer has mentioned. All nodes then track the same newest incarnations
 * and forget the same old ones, so that none is repeatedly sent messages that it has forgotten.
 */
export function trackIncarnation(store: MessageStore, streamId: StreamId): void {
  const isOfUse = incarnationsOf(store, streamId.origin) !== null && !isForgotten(store, streamId);
  if (isOfUse && findStream(store, streamId) === null) openStream(store, streamId);
}

/**
 * If the stream has more than `max` ranges, marks its oldest gap as received and returns that gap. Otherwise
 * returns null.
 */
export function abandonOldestGap({ ranges }: StreamState, max: number): { from: number; to: number } | null {
  const [first, second] = ranges;
  if (ranges.length <= max || first === undefined || second === undefined) return null;
  const gap = first[0] > 1 ? { from: 1, to: first[0] - 1 } : { from: first[1] + 1, to: second[0] - 1 };
  addRangeUpTo(ranges, gap.to);
  return gap;
}

function incarnationsOf({ incarnations }: MessageStore, origin: NodeId): number[] | null {
  return Object.hasOwn(incarnations, origin) ? (incarnations[origin] ?? null) : null;
}

/**
 * Creates a stream, forgetting the origin's oldest incarnation if there are too many. Returns null if the
 * origin table is full.
 */
function openStream(store: MessageStore, { origin, originIncarnation }: StreamId): StreamState | null {
  let incarnations = incarnationsOf(store, origin);
  if (incarnations === null) {
    if (store.originCount >= maxOrigins) return null;
    store.originCount += 1;
    incarnations = [];
    store.incarnations[origin] = incarnations;
  }
  incarnations.push(originIncarnation);
  incarnations.sort((a, b) => a - b);
  const oldest = incarnations.length > maxIncarnationsPerOrigin ? incarnations.shift() : undefined;
  if (oldest !== undefined) forgetStream(store, { origin, originIncarnation: oldest });
  const stream: StreamState = {
    origin,
    originIncarnation,
    ranges: [],
    nextDelivery: 1,
    held: 0,
    waitsSince: null,
  };
  store.streams[streamKey(stream)] = stream;
  return stream;
}

/**
 * Removes a stream with its stored and held messages. Otherwise they would be sent forever to neighbours that
 * have also forgotten the stream, and would use up capacity.
 */
function forgetStream(store: MessageStore, streamId: StreamId): void {
  const stream = findStream(store, streamId);
  assert(stream !== null, 'a tracked incarnation must have a stream');
  delete store.streams[streamKey(streamId)];
  dropStreamMessages(store, streamId);
  for (const [key, { message }] of Object.entries(store.held))
    if (isInStream(message, streamId)) delete store.held[key];
  store.heldCount -= stream.held;
}

/** Returns all streams, sorted by key. */
export function sortedStreams({ streams }: MessageStore): (readonly [key: string, stream: StreamState])[] {
  return Object.entries(streams).sort(([a], [b]) => compareIds(a, b));
}
