import { TimerQueue } from '../../util/index.js';
import type { Clock } from '../ports.js';

/** Cancels a scheduled callback. Does nothing if it has already run. */
export type CancelCallback = () => void;

/** The clock that a `ClusterClock` follows: the machine's, or another `ClusterClock`. */
type ParentClock = Pick<Clock, 'nowMs' | 'schedule'> & { readonly paused?: boolean };

/** Tolerance for floating-point error in times: far above the rounding error and far too small to notice. */
const roundingMs = 1e-6;

/**
 * A clock that follows a parent clock at an adjustable speed, and can be paused or made to jump. A node uses
 * one for the cluster's time, which follows the machine's clock. Each protocol run has another on top of it,
 * to which injected clock faults apply.
 */
export class ClusterClock {
  private readonly clock: ParentClock;
  private readonly timers = new TimerQueue();
  private anchorClusterMs: number;
  private anchorRealMs: number;
  /**
   * The lowest time that the clock may return. After being set back, the clock stops until it has caught up.
   */
  private floorMs: number;
  private currentSpeed = 1;
  private isPaused = false;
  private armed: { readonly dueMs: number; readonly cancel: CancelCallback } | null = null;
  private running = false;
  private closed = false;

  constructor(clock: ParentClock, startMs = 0) {
    this.clock = clock;
    this.anchorClusterMs = startMs;
    this.floorMs = startMs;
    this.anchorRealMs = clock.nowMs();
  }

  get speed(): number {
    return this.currentSpeed;
  }

  get paused(): boolean {
    return this.isPaused;
  }

  nowMs(): number {
    return Math.max(this.floorMs, this.computedMs());
  }

  /** Converts a time on this clock to the parent clock's time, at the current speed. */
  toParentMs(ms: number): number {
    return this.anchorRealMs + (ms - this.anchorClusterMs) / this.currentSpeed;
  }

  /**
   * Sets the speed: 1 is real time and 1/40 is forty times slower. Throws a `RangeError` unless it is above
   * 0. Use `setPaused` to stop the clock.
   */
  setSpeed(speed: number): void {
    if (!(speed > 0 && Number.isFinite(speed)))
      throw new RangeError(`invalid speed ${speed}: use a number above 0, or pause`);
    this.change(() => {
      this.currentSpeed = speed;
    });
  }

  setPaused(paused: boolean): void {
    this.change(() => {
      this.isPaused = paused;
    });
  }

  /** Moves the clock forwards or backwards, like a step adjustment of a system clock. */
  move(byMs: number): void {
    this.change(() => {
      this.anchorClusterMs += byMs;
    });
  }

  /**
   * Schedules a callback after `afterMs` on this clock. Callbacks run in order of due time, and ties in
   * scheduling order.
   */
  schedule(afterMs: number, callback: () => void): CancelCallback {
    if (this.closed) return () => undefined;
    const cancel = this.timers.add(this.nowMs() + Math.max(0, afterMs), callback);
    if (!this.running) this.arm();
    return cancel;
  }

  /** Cancels all timers and ignores any scheduled later. */
  close(): void {
    this.closed = true;
    this.timers.clear();
    this.disarm();
  }

  private computedMs(): number {
    if (this.isPaused) return this.anchorClusterMs;
    return this.anchorClusterMs + (this.clock.nowMs() - this.anchorRealMs) * this.currentSpeed;
  }

  private change(apply: () => void): void {
    this.floorMs = this.nowMs();
    this.anchorClusterMs = this.computedMs();
    this.anchorRealMs = this.clock.nowMs();
    apply();
    this.disarm();
    if (!this.running) this.arm();
  }

  private disarm(): void {
    this.armed?.cancel();
    this.armed = null;
  }

  private arm(): void {
    const dueMs = this.timers.firstDueMs;
    if (dueMs === undefined || this.isPaused) return this.disarm();
    // Keep an earlier parent timer, so that a timer that is reset constantly, like an election timeout, does
    // not create one each time.
    if (this.armed !== null && this.armed.dueMs <= dueMs) return;
    this.disarm();
    const afterMs = dueMs <= this.floorMs ? 0 : Math.max(0, dueMs - this.computedMs()) / this.currentSpeed;
    this.armed = { dueMs, cancel: this.clock.schedule(afterMs, () => this.fire()) };
  }

  private fire(): void {
    this.armed = null;
    this.running = true;
    try {
      // Rounding may leave the clock just before a due time, so allow a small tolerance.
      const untilMs = this.nowMs() + roundingMs;
      // A callback may hit a breakpoint, which pauses the parent clock.
      while (!this.isPaused && this.clock.paused !== true) {
        const dueMs = this.timers.firstDueMs;
        const callback = this.timers.takeDue(untilMs);
        if (dueMs === undefined || callback === undefined) break;
        // Advance the clock to the due time. Otherwise a callback that checks the time would reschedule
        // itself endlessly.
        if (dueMs > this.nowMs()) {
          this.anchorClusterMs = dueMs;
          this.anchorRealMs = this.clock.nowMs();
        }
        callback();
      }
    } finally {
      this.running = false;
      this.arm();
    }
  }
}
