import { forgetOldest } from '@quorate/shared/core';
import type { MessageId, TraceEvent } from '@quorate/shared/trace';

/** Events that are kept for a page, of either kind: an hour of a class of nine in slow motion. */
const eventsMax = 120_000;
/** At real time no message is under way for longer, unless somebody has delayed it. */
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
 * What the nodes of a class have told, for a Stage that was not there. At real time messages are most of it, and the past shows none: so only those are kept
 * that may have been under way when the class was stopped or slowed, and that bring somebody a word.
 */
export class Told {
  #happened: TraceEvent[] = [];
  #messages: TraceEvent[] = [];
  /** Messages of real time, the last seconds of them. */
  #fleeting: TraceEvent[] = [];
  /** Those of `#messages` whose end is not among them. Without it they would wait for ever. */
  readonly #open = new Set<MessageId>();
  #isRealTime = false;

  /** All but messages and timers, the newest last. */
  get happened(): readonly TraceEvent[] {
    return this.#happened;
  }

  /** In the order in which they happened. */
  get all(): readonly TraceEvent[] {
    return [...this.#happened, ...this.#messages, ...this.#fleeting].sort(
      (a, b) => a.wallMs - b.wallMs || a.seq - b.seq,
    );
  }

  /** What it had of the time before a moment, ms since 1970 in its class. */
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
    // Cut in large pieces: a shift for each event would cost the square.
    if ((this.#fleeting[0]?.wallMs ?? sinceMs) < sinceMs - underWayMs)
      this.#fleeting = this.#fleeting.filter(({ wallMs }) => wallMs >= sinceMs);
    if (this.#happened.length > eventsMax) this.#happened = this.#happened.slice(eventsMax / 4);
    if (this.#messages.length > eventsMax) this.#messages = this.#messages.slice(eventsMax / 4);
  }

  #takePace(isRealTime: boolean): void {
    this.#isRealTime = isRealTime;
    if (!isRealTime) for (const event of this.#fleeting.splice(0)) this.#keep(event);
  }

  /** Whether a Stage would tell something else without it. It counts the copies of a broadcast, too. */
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
