import { assert, type Delivery, note } from '../../../core/index.js';
import { maxHeldMessages, maxRangesPerStream } from '../limits.js';
import { type BroadcastMessage, isInStream, messageKey } from '../messages.js';
import type { HeldMessage, MessageStore, StreamState } from '../state.js';
import { type Step, setTimer, timers } from '../step.js';
import { addRangeUpTo } from './ranges.js';
import { storeMessage } from './store.js';
import { abandonOldestGap, hasReceived, markReceived } from './streams.js';

/**
 * Records, stores and delivers a new message. With the `fifo` option, delivery waits for earlier messages.
 * Returns false for a duplicate or a rejected origin.
 */
export function receiveBroadcast(step: Step, message: BroadcastMessage, round: number): boolean {
  const { store, options } = step.state;
  if (hasReceived(store, message)) return false;
  const stream = markReceived(store, message);
  if (stream === null) {
    note(step, 'origin-refused', { origin: message.origin });
    return false;
  }
  for (
    let gap = abandonOldestGap(stream, maxRangesPerStream);
    gap !== null;
    gap = abandonOldestGap(stream, maxRangesPerStream)
  )
    noteGap(step, stream, gap);
  storeMessage(store, message, round, options);
  if (!options.fifo) deliver(step, message);
  else holdBack(step, stream, message);
  return true;
}

function deliver(step: Step, { origin, originIncarnation, sequence, payload }: BroadcastMessage): void {
  const output: Delivery = { type: 'delivery', origin, originIncarnation, sequence, payload };
  step.effects.push({ type: 'indicate', output });
}

function holdBack(step: Step, stream: StreamState, message: BroadcastMessage): void {
  const { store } = step.state;
  assert(message.sequence >= stream.nextDelivery, 'a message was received twice');
  store.held[messageKey(message)] = { message, since: step.now };
  store.heldCount += 1;
  stream.held += 1;
  deliverInOrder(step, stream);
  while (store.heldCount > maxHeldMessages) skipGap(step, longestWaiting(store));
  setGapsTimer(step, step.state.options.fifoGapMs);
}

/** Delivers the stream's held messages in order until the next gap. */
function deliverInOrder(step: Step, stream: StreamState): void {
  const { store } = step.state;
  for (;;) {
    const key = messageKey({ ...stream, sequence: stream.nextDelivery });
    const held = Object.hasOwn(store.held, key) ? store.held[key] : undefined;
    if (held === undefined) break;
    delete store.held[key];
    store.heldCount -= 1;
    stream.held -= 1;
    stream.nextDelivery += 1;
    deliver(step, held.message);
  }
  stream.waitsSince = firstHeld(store, stream)?.since ?? null;
}

/** Returns the stream's held message with the lowest sequence number, or null. */
function firstHeld({ held }: MessageStore, stream: StreamState): HeldMessage | null {
  if (stream.held === 0) return null;
  const waiting = Object.values(held).filter(({ message }) => isInStream(message, stream));
  return waiting.reduce((a, b) => (a.message.sequence < b.message.sequence ? a : b));
}

/** Abandons the gap that blocks the stream. Its messages count as received from now on. */
function skipGap(step: Step, stream: StreamState): void {
  const { nextDelivery } = stream;
  const to = firstHeld(step.state.store, stream)?.message.sequence ?? nextDelivery;
  noteGap(step, stream, { from: nextDelivery, to: to - 1 });
  addRangeUpTo(stream.ranges, to - 1);
  stream.nextDelivery = to;
  deliverInOrder(step, stream);
}

function noteGap(
  step: Step,
  { origin, originIncarnation }: StreamState,
  gap: { from: number; to: number },
): void {
  note(step, 'gap-abandoned', { origin, originIncarnation, ...gap });
}

function longestWaiting({ streams }: MessageStore): StreamState {
  const waiting = Object.values(streams).filter(({ held }) => held > 0);
  return waiting.reduce((a, b) => ((a.waitsSince ?? 0) <= (b.waitsSince ?? 0) ? a : b));
}

/** With the `fifo` option, abandons the gaps that have blocked their streams for too long. */
export function onGapsTimeout(step: Step): void {
  const { store, options } = step.state;
  store.gapsTimerSet = false;
  for (const stream of Object.values(store.streams)) {
    while (stream.waitsSince !== null && step.now - stream.waitsSince >= options.fifoGapMs)
      skipGap(step, stream);
  }
  setGapsTimer(step, Math.ceil(options.fifoGapMs / 4));
}

function setGapsTimer(step: Step, afterMs: number): void {
  const { store } = step.state;
  if (store.gapsTimerSet || store.heldCount === 0) return;
  store.gapsTimerSet = true;
  setTimer(step, timers.gaps, afterMs);
}
