import { forgetOldest } from '@quorate/shared/core';
import type { MessageId, TraceEvent } from '@quorate/shared/trace';

/**
 * Maximum number of buffered events in each category, enough for an hour of a nine-node run in slow motion.
 */
const eventsMax = 120_000;
/** Upper bound on a message's latency at normal speed, unless a delay fault applies. */
export const underWayMs = 2_000;
const openMax = 4_096;

const ofMessages: ReadonlySet<TraceEvent['type']> = new Set([
  'sent',
  'arrived',
  'delivered',
  'touched',
  'lost',
  'timerFired',
]);

/**
 * Buffers a simulation's trace so that a view can be built later. At normal speed, message events dominate
 * the trace and are not displayed, so the buffer keeps only those that deliver entries or were in flight when
 * the run was paused or slowed.
 */
export class Told {
  #happened: TraceEvent[] = [];
  #messages: TraceEvent[] = [];
  /** Message events from the last few seconds at normal speed. */
  #fleeting: TraceEvent[] = [];
  /**
   * Ids of the buffered messages that have not been delivered or lost yet. Their final event must be kept, or
   * the view would show them in flight forever.
   */
  readonly #open = new Set<MessageId>();
  #isRealTime = false;

  /** All events except message and timer events, oldest first. */
  get happened(): readonly TraceEvent[] {
    return this.#happened;
  }

  /** All buffered events, in chronological order. */
  get all(): readonly TraceEvent[] {
    return [...this.#happened, ...this.#messages, ...this.#fleeting].sort(
      (a, b) => a.wallMs - b.wallMs || a.seq - b.seq,
    );
  }

  /** Returns a copy with only the events before `wallMs`, a Unix time on the simulation's clock. */
  before(wallMs: number): Told {
    const isBefore = (event: TraceEvent): boolean => event.wallMs < wallMs;
    const told = new Told();
    told.take(this.#happened.filter(isBefore));
    for (const event of this.#messages.filter(isBefore)) told.#keep(event);
    return told;
  }

  take(events: readonly TraceEvent[]): void {
    for (const event of events) {
      if (event.type === 'pace') this.#takePace(event.pace >= 1 && !event.paused);
      if (!ofMessages.has(event.type)) this.#happened.push(event);
      else if (this.#isRealTime && !this.#isMissed(event)) this.#fleeting.push(event);
      else this.#keep(event);
    }
    const sinceMs = (events.at(-1)?.wallMs ?? 0) - underWayMs;
    // Trim in batches, because shifting once per event would take quadratic time.
    if ((this.#fleeting[0]?.wallMs ?? sinceMs) < sinceMs - underWayMs)
      this.#fleeting = this.#fleeting.filter(({ wallMs }) => wallMs >= sinceMs);
    if (this.#happened.length > eventsMax) this.#happened = this.#happened.slice(eventsMax / 4);
    if (this.#messages.length > eventsMax) this.#messages = this.#messages.slice(eventsMax / 4);
  }

  #takePace(isRealTime: boolean): void {
    this.#isRealTime = isRealTime;
    if (!isRealTime) for (const event of this.#fleeting.splice(0)) this.#keep(event);
  }

  /**
   * Whether dropping this message event would change the view. Deliveries with entries are needed because the
   * view counts the copies of a broadcast.
   */
  #isMissed(event: TraceEvent): boolean {
    if (event.type === 'delivered' && event.info.entries > 0) return true;
    return (event.type === 'delivered' || event.type === 'lost') && this.#open.has(event.message);
  }

  #keep(event: TraceEvent): void {
    this.#messages.push(event);
    if (event.type === 'delivered' || event.type === 'lost') this.#open.delete(event.message);
    else if (event.type === 'sent' || event.type === 'arrived') this.#open.add(event.message);
    forgetOldest(this.#open, openMax);
  }
}
