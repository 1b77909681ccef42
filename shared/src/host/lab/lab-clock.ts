import { type Place, TimerQueue } from '../../core/index.js';
import type { Clock } from '../ports.js';

/** Cancels a scheduled callback. Does nothing if it has already run. */
export type Cancel = () => void;

/**
 * The checkpoint of a `ClusterClock`. `realMs` refers to the parent clock, and is 0 if the parent is the
 * machine's clock, which differs between machines. `wakes` is the clock's position in its parent's timer
 * queue and the local time at which it is due.
 */
export type ClockImage = {
  readonly labMs: number;
  readonly realMs: number;
  readonly shownMs: number;
  readonly pace: number;
  readonly paused: boolean;
  readonly wakes: { readonly forMs: number; readonly at: Place } | null;
};

/** Tolerance for floating-point error in times: far above the rounding error and far too small to notice. */
const roundingMs = 1e-6;

/**
 * A clock that follows a parent clock at an adjustable speed and can be paused or moved. Each runtime has one
 * for cluster time, which follows the machine's clock and schedules messages. Each run has another on top of
 * it for its processes and timers, to which clock faults apply.
 */
export class LabClock {
  readonly #clock: Pick<Clock, 'nowMs' | 'schedule'>;
  readonly #timers = new TimerQueue();
  #anchorLabMs: number;
  #anchorRealMs: number;
  /**
   * The lowest time that the clock may return. After being set back, the clock stops until it has caught up.
   */
  #shownMs: number;
  #pace = 1;
  #paused = false;
  #armed: { readonly dueMs: number; readonly cancel: Cancel } | null = null;
  #running = false;
  #closed = false;

  constructor(clock: Pick<Clock, 'nowMs' | 'schedule'>, startMs = 0) {
    this.#clock = clock;
    this.#anchorLabMs = startMs;
    this.#shownMs = startMs;
    this.#anchorRealMs = clock.nowMs();
  }

  get pace(): number {
    return this.#pace;
  }

  get paused(): boolean {
    return this.#paused;
  }

  nowMs(): number {
    return Math.max(this.#shownMs, this.#reckonedMs());
  }

  /** Converts a time on this clock to the parent clock's time, at the current speed. */
  whenMs(ms: number): number {
    return this.#anchorRealMs + (ms - this.#anchorLabMs) / this.#pace;
  }

  /**
   * Sets the speed: 1 is real time and 1/40 is forty times slower. Throws a `RangeError` unless it is above
   * 0. Use `setPaused` to stop the clock.
   */
  setPace(pace: number): void {
    if (!(pace > 0 && Number.isFinite(pace)))
      throw new RangeError(`invalid speed ${pace}: use a number above 0, or pause`);
    this.#change(() => {
      this.#pace = pace;
    });
  }

  setPaused(paused: boolean): void {
    this.#change(() => {
      this.#paused = paused;
    });
  }

  /** Moves the clock forwards or backwards, like a step adjustment of a system clock. */
  move(byMs: number): void {
    this.#change(() => {
      this.#anchorLabMs += byMs;
    });
  }

  /**
   * Schedules a callback after `afterMs` on this clock. Callbacks run in order of due time, and ties in
   * scheduling order.
   */
  schedule(afterMs: number, callback: () => void): Cancel {
    if (this.#closed) return () => undefined;
    const cancel = this.#timers.add(this.nowMs() + Math.max(0, afterMs), callback);
    if (!this.#running) this.#arm();
    return cancel;
  }

  /** Returns a pending callback's position in the timer queue, or null if it has run or was cancelled. */
  placeOf(cancel: Cancel | null): Place | null {
    return this.#timers.placeOf(cancel);
  }

  /** Schedules a callback at a queue position that was saved in a checkpoint. */
  resume(place: Place, callback: () => void): Cancel {
    const cancel = this.#timers.put(place, callback);
    this.#arm();
    return cancel;
  }

  /**
   * Returns the clock's state without its callbacks, which their owners save. Pass `parent` if the parent is
   * also a `ClusterClock`.
   */
  image(below: LabClock | null = null): ClockImage {
    const wakesAt = below?.placeOf(this.#armed?.cancel ?? null) ?? null;
    return {
      labMs: this.#anchorLabMs,
      realMs: below === null ? 0 : this.#anchorRealMs,
      shownMs: this.#shownMs,
      pace: this.#pace,
      paused: this.#paused,
      wakes: wakesAt && { forMs: this.#armed?.dueMs ?? 0, at: wakesAt },
    };
  }

  /** Restores the clock's state. Must be called before anything is scheduled. */
  restore({ labMs, realMs, shownMs, pace, paused, wakes }: ClockImage, below: LabClock | null = null): void {
    this.#anchorLabMs = labMs;
    this.#shownMs = shownMs;
    this.#pace = pace;
    this.#paused = paused;
    this.#anchorRealMs = below === null ? this.#clock.nowMs() : realMs;
    if (below !== null && wakes !== null)
      this.#armed = { dueMs: wakes.forMs, cancel: below.resume(wakes.at, () => this.#fire()) };
  }

  /** Cancels all timers and ignores any scheduled later. */
  close(): void {
    this.#closed = true;
    this.#timers.clear();
    this.#disarm();
  }

  #reckonedMs(): number {
    if (this.#paused) return this.#anchorLabMs;
    return this.#anchorLabMs + (this.#clock.nowMs() - this.#anchorRealMs) * this.#pace;
  }

  #change(apply: () => void): void {
    this.#shownMs = this.nowMs();
    this.#anchorLabMs = this.#reckonedMs();
    this.#anchorRealMs = this.#clock.nowMs();
    apply();
    this.#disarm();
    if (!this.#running) this.#arm();
  }

  #disarm(): void {
    this.#armed?.cancel();
    this.#armed = null;
  }

  #arm(): void {
    const dueMs = this.#timers.firstDueMs;
    if (dueMs === undefined || this.#paused) return this.#disarm();
    // Keep an earlier parent timer, so that a timer that is reset constantly, like an election timeout, does
    // not create one each time.
    if (this.#armed !== null && this.#armed.dueMs <= dueMs) return;
    this.#disarm();
    const afterMs = dueMs <= this.#shownMs ? 0 : Math.max(0, dueMs - this.#reckonedMs()) / this.#pace;
    this.#armed = { dueMs, cancel: this.#clock.schedule(afterMs, () => this.#fire()) };
  }

  #fire(): void {
    this.#armed = null;
    this.#running = true;
    try {
      // Rounding may leave the clock just before a due time, so allow a small tolerance.
      const untilMs = this.nowMs() + roundingMs;
      while (!this.#paused) {
        const dueMs = this.#timers.firstDueMs;
        const callback = this.#timers.takeDue(untilMs);
        if (dueMs === undefined || callback === undefined) break;
        // Advance the clock to the due time. Otherwise a callback that checks the time would reschedule
        // itself endlessly.
        if (dueMs > this.nowMs()) {
          this.#anchorLabMs = dueMs;
          this.#anchorRealMs = this.#clock.nowMs();
        }
        callback();
      }
    } finally {
      this.#running = false;
      this.#arm();
    }
  }
}
