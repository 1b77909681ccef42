import { assert, compareIds, type NodeId } from '../../../core/index.js';
import { incarnationsMax, originsMax } from '../limits.js';
import { isOf, type Life, type MessageId, streamKey } from '../messages.js';
import type { Receipt, Stream } from '../state.js';
import { add, addUpTo, contains } from './ranges.js';
import { dropStored } from './store.js';

/** Returns whether the message has been received. Messages from a forgotten incarnation count as received. */
export function hasReceived(receipt: Receipt, id: MessageId): boolean {
  if (isForgotten(receipt, id)) return true;
  const stream = findStream(receipt, id);
  return stream !== null && contains(stream.ranges, id.sequence);
}

/**
 * Returns whether this incarnation of the origin is too old to be tracked. Its messages are neither stored
 * nor delivered.
 */
export function isForgotten(receipt: Receipt, { origin, incarnation }: Life): boolean {
  const lives = livesOf(receipt, origin) ?? [];
  return lives.length >= incarnationsMax && incarnation < (lives[0] ?? 0);
}

export function findStream({ streams }: Receipt, life: Life): Stream | null {
  const key = streamKey(life);
  return Object.hasOwn(streams, key) ? (streams[key] ?? null) : null;
}

/**
 * Marks a message as received and returns its stream. Returns null if its origin is new and the origin table
 * is full.
 */
export function markReceived(receipt: Receipt, id: MessageId): Stream | null {
  const stream = findStream(receipt, id) ?? openStream(receipt, id);
  if (stream === null) return null;
  add(stream.ranges, id.sequence);
  return stream;
}

/**
 * Starts tracking an incarnation that a peer has mentioned. All nodes then track the same newest incarnations
 * and forget the same old ones, so that none is repeatedly sent messages that it has forgotten.
 */
export function hearOfLife(receipt: Receipt, life: Life): void {
  const isOfUse = livesOf(receipt, life.origin) !== null && !isForgotten(receipt, life);
  if (isOfUse && findStream(receipt, life) === null) openStream(receipt, life);
}

/**
 * If the stream has more than `max` ranges, marks its oldest gap as received and returns that gap. Otherwise
 * returns null.
 */
export function closeGapBeyond({ ranges }: Stream, max: number): { from: number; to: number } | null {
  const [first, second] = ranges;
  if (ranges.length <= max || first === undefined || second === undefined) return null;
  const gap = first[0] > 1 ? { from: 1, to: first[0] - 1 } : { from: first[1] + 1, to: second[0] - 1 };
  addUpTo(ranges, gap.to);
  return gap;
}

function livesOf({ lives }: Receipt, origin: NodeId): number[] | null {
  return Object.hasOwn(lives, origin) ? (lives[origin] ?? null) : null;
}

/**
 * Creates a stream, forgetting the origin's oldest incarnation if there are too many. Returns null if the
 * origin table is full.
 */
function openStream(receipt: Receipt, { origin, incarnation }: Life): Stream | null {
  let lives = livesOf(receipt, origin);
  if (lives === null) {
    if (receipt.originCount >= originsMax) return null;
    receipt.originCount += 1;
    lives = [];
    receipt.lives[origin] = lives;
  }
  lives.push(incarnation);
  lives.sort((a, b) => a - b);
  const oldest = lives.length > incarnationsMax ? lives.shift() : undefined;
  if (oldest !== undefined) forget(receipt, { origin, incarnation: oldest });
  const stream: Stream = { origin, incarnation, ranges: [], nextDelivery: 1, held: 0, waitsSince: null };
  receipt.streams[streamKey(stream)] = stream;
  return stream;
}

/**
 * Removes a stream with its stored and held messages. Otherwise they would be sent forever to neighbours that
 * have also forgotten the stream, and would use up capacity.
 */
function forget(receipt: Receipt, life: Life): void {
  const stream = findStream(receipt, life);
  assert(stream !== null, 'a tracked incarnation must have a stream');
  delete receipt.streams[streamKey(life)];
  dropStored(receipt, life);
  for (const [key, { message }] of Object.entries(receipt.held))
    if (isOf(message, life)) delete receipt.held[key];
  receipt.heldCount -= stream.held;
}

/** Returns all streams, sorted by key. */
export function sortedStreams({ streams }: Receipt): (readonly [key: string, stream: Stream])[] {
  return Object.entries(streams).sort(([a], [b]) => compareIds(a, b));
}
