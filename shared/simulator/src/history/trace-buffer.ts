import { evictOldest } from '@quorate/protocols/core';
import type { MessageId, TraceEvent } from '@quorate/runtime/trace';

/**
 * Maximum number of buffered message events, and separately of other events. It is enough for an hour of a
 * nine-node run in slow motion.
 */
const maxEvents = 120_000;
/** Upper bound on a message's latency at normal speed, unless a delay fault applies. */
export const maxMessageLatencyMs = 2_000;
const maxInFlightMessages = 4_096;

const messageEventTypes: ReadonlySet<TraceEvent['type']> = new Set([
  'held',
  'sentLocally',
  'sent',
  'arrived',
  'delivered',
  'faultApplied',
  'lost',
  'timerFired',
]);

/**
 * Buffers a simulation's trace events so that they can be displayed later. To save memory, it discards most
 * message events at normal speed, where messages are not drawn. It keeps those that deliver log entries or
 * were in flight when the run was paused or slowed.
 */
export class TraceBuffer {
  /** The kept events in chronological order. */
  private events: TraceEvent[] = [];
  private messageCount = 0;
  /** Message events from the last few seconds at normal speed. */
  private recentMessages: TraceEvent[] = [];
  /**
   * Ids of the buffered messages that have not been delivered or lost yet. Their final event must be kept, or
   * the view would show them in flight forever.
   */
  private inFlight = new Set<MessageId>();
  private isRealTime = false;

  /** All buffered events, in chronological order. */
  get all(): readonly TraceEvent[] {
    const all = this.events.concat(this.recentMessages);
    sortTail(all, this.events.length);
    return all;
  }

  /** Returns a buffer with the same events, which later changes to this one do not affect. */
  copy(): TraceBuffer {
    const buffer = new TraceBuffer();
    buffer.events = [...this.events];
    buffer.messageCount = this.messageCount;
    buffer.recentMessages = [...this.recentMessages];
    buffer.inFlight = new Set(this.inFlight);
    buffer.isRealTime = this.isRealTime;
    return buffer;
  }

  append(events: readonly TraceEvent[]): void {
    const sortedCount = this.events.length;
    for (const event of events) {
      if (event.type === 'speed') this.setRealTime(event.speed >= 1 && !event.paused);
      if (!messageEventTypes.has(event.type)) this.events.push(event);
      else if (this.isRealTime && !this.isEssential(event)) this.recentMessages.push(event);
      else this.keep(event);
    }
    sortTail(this.events, sortedCount);
    const sinceMs = (events.at(-1)?.wallMs ?? 0) - maxMessageLatencyMs;
    // Trim in batches, because shifting once per event would take quadratic time.
    if ((this.recentMessages[0]?.wallMs ?? sinceMs) < sinceMs - maxMessageLatencyMs)
      this.recentMessages = this.recentMessages.filter(({ wallMs }) => wallMs >= sinceMs);
    if (this.events.length - this.messageCount > maxEvents) this.discardOldest('other');
    if (this.messageCount > maxEvents) this.discardOldest('messages');
  }

  private discardOldest(kind: 'messages' | 'other'): void {
    const isMessage = kind === 'messages';
    let left = maxEvents / 4;
    if (isMessage) this.messageCount -= left;
    this.events = this.events.filter(({ type }) => messageEventTypes.has(type) !== isMessage || left-- <= 0);
  }

  private setRealTime(isRealTime: boolean): void {
    this.isRealTime = isRealTime;
    if (!isRealTime) for (const event of this.recentMessages.splice(0)) this.keep(event);
  }

  /**
   * Whether a message event must stay in the buffer because the UI needs it. For example, the UI counts
   * deliveries to show how many copies of a broadcast arrived.
   */
  private isEssential(event: TraceEvent): boolean {
    if (event.type === 'delivered' && event.info.entries > 0) return true;
    return (event.type === 'delivered' || event.type === 'lost') && this.inFlight.has(event.message);
  }

  private keep(event: TraceEvent): void {
    this.events.push(event);
    this.messageCount += 1;
    if (event.type === 'delivered' || event.type === 'lost') this.inFlight.delete(event.message);
    else if (event.type === 'sent' || event.type === 'arrived') this.inFlight.add(event.message);
    evictOldest(this.inFlight, maxInFlightMessages);
  }
}

/** Sorts events in place, given that the first `sortedCount` are in order and that the others are recent. */
function sortTail(events: TraceEvent[], sortedCount: number): void {
  const earliestMs = events.slice(sortedCount).reduce((min, { wallMs }) => Math.min(min, wallMs), Infinity);
  let start = sortedCount;
  while ((events[start - 1]?.wallMs ?? -Infinity) >= earliestMs) start -= 1;
  const tail = events.splice(start).sort((a, b) => a.wallMs - b.wallMs || a.seq - b.seq);
  for (const event of tail) events.push(event);
}
