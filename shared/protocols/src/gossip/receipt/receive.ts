import { addTraceNote, assert, type DeliveredBroadcast } from '../../core/index.js';
import { maxOutOfOrderMessages, maxRangesPerStream } from '../limits.js';
import { type BroadcastMessage, getMessageKey, isInStream } from '../messages.js';
import type { MessageStore, OutOfOrderMessage, StreamReceiveState } from '../state.js';
import { type GossipStepContext, gossipTimerNames, setTimer } from '../step.js';
import { addIntegersFromOneTo } from './ranges.js';
import { storeMessage } from './store.js';
import { forgetIdleOriginsIfFull, hasReceived, markReceived, skipOldestSequenceGap } from './streams.js';

/**
 * Records, stores and delivers a new message. With the `fifo` option, delivery waits for earlier messages.
 * Returns false if the message is a duplicate or its sender cannot be tracked.
 */
export function receiveBroadcast(step: GossipStepContext, message: BroadcastMessage, round: number): boolean {
  const { store, options } = step.state;
  if (hasReceived(store, message)) return false;
  forgetIdleOriginsIfFull(store, step.state.self);
  const stream = markReceived(store, message);
  if (stream === null) {
    addTraceNote(step, 'origin-refused', { origin: message.origin });
    return false;
  }
  for (
    let gap = skipOldestSequenceGap(stream, maxRangesPerStream);
    gap !== null;
    gap = skipOldestSequenceGap(stream, maxRangesPerStream)
  )
    noteGap(step, stream, gap);
  storeMessage(store, message, round, options);
  if (!options.fifo) deliver(step, message);
  else holdBack(step, stream, message);
  return true;
}

function deliver(
  step: GossipStepContext,
  { origin, originIncarnation, sequence, payload }: BroadcastMessage,
): void {
  const output: DeliveredBroadcast = { type: 'delivery', origin, originIncarnation, sequence, payload };
  step.effects.push({ type: 'indicate', output });
}

function holdBack(step: GossipStepContext, stream: StreamReceiveState, message: BroadcastMessage): void {
  const { store } = step.state;
  assert(message.sequence >= stream.nextDelivery, 'a message was received twice');
  store.held[getMessageKey(message)] = { message, since: step.now };
  store.heldCount += 1;
  stream.held += 1;
  deliverInOrder(step, stream);
  while (store.heldCount > maxOutOfOrderMessages) skipGap(step, longestWaiting(store));
  setGapsTimer(step, step.state.options.fifoGapMs);
}

/** Delivers one sender's buffered messages in sequence order, stopping at the next missing message. */
function deliverInOrder(step: GossipStepContext, stream: StreamReceiveState): void {
  const { store } = step.state;
  for (;;) {
    const key = getMessageKey({ sequence: stream.nextDelivery, ...stream });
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

/**
 * Returns the buffered out-of-order message with the lowest sequence number from one sender, or null if there
 * is none.
 */
function firstHeld({ held }: MessageStore, stream: StreamReceiveState): OutOfOrderMessage | null {
  if (stream.held === 0) return null;
  const waiting = Object.values(held).filter(({ message }) => isInStream(message, stream));
  return waiting.reduce((a, b) => (a.message.sequence < b.message.sequence ? a : b));
}

/**
 * Stops waiting for the missing messages that block in-order delivery from one sender. They are marked as
 * received, so they will never be delivered.
 */
function skipGap(step: GossipStepContext, stream: StreamReceiveState): void {
  const { nextDelivery } = stream;
  const to = firstHeld(step.state.store, stream)?.message.sequence ?? nextDelivery;
  noteGap(step, stream, { from: nextDelivery, to: to - 1 });
  addIntegersFromOneTo(stream.ranges, to - 1);
  stream.nextDelivery = to;
  deliverInOrder(step, stream);
}

function noteGap(
  step: GossipStepContext,
  { origin, originIncarnation }: StreamReceiveState,
  gap: { from: number; to: number },
): void {
  addTraceNote(step, 'gap-abandoned', { origin, originIncarnation, ...gap });
}

function longestWaiting({ streams }: MessageStore): StreamReceiveState {
  const waiting = Object.values(streams).filter(({ held }) => held > 0);
  return waiting.reduce((a, b) => ((a.waitsSince ?? 0) <= (b.waitsSince ?? 0) ? a : b));
}

/**
 * With the `fifo` option, gives up on missing messages that have blocked the delivery of later ones for too
 * long.
 */
export function onFifoGapTimeout(step: GossipStepContext): void {
  const { store, options } = step.state;
  store.gapsTimerSet = false;
  for (const stream of Object.values(store.streams)) {
    while (stream.waitsSince !== null && step.now - stream.waitsSince >= options.fifoGapMs)
      skipGap(step, stream);
  }
  setGapsTimer(step, Math.ceil(options.fifoGapMs / 4));
}

function setGapsTimer(step: GossipStepContext, afterMs: number): void {
  const { store } = step.state;
  if (store.gapsTimerSet || store.heldCount === 0) return;
  store.gapsTimerSet = true;
  setTimer(step, gossipTimerNames.gaps, afterMs);
}
