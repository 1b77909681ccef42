import { TimerQueue } from './timer-queue.js';

/** A discrete-event scheduler that runs callbacks in virtual time, without waiting. */
export class Scheduler {
  private readonly queue = new TimerQueue();
  private currentMs = 0;

  get nowMs(): number {
    return this.currentMs;
  }

  schedule(afterMs: number, callback: () => void): () => void {
    return this.queue.add(this.currentMs + Math.max(0, afterMs), callback);
  }

  /** Advances time to the next event and runs it. Returns false if no event is due by `untilMs`. */
  runNext(untilMs: number): boolean {
    const dueMs = this.queue.firstDueMs;
    if (dueMs === undefined || dueMs > untilMs) return false;
    this.currentMs = Math.max(this.currentMs, dueMs);
    this.queue.takeDue(dueMs)?.();
    return true;
  }

  /** Runs every event that is due by `untilMs`, and advances time to `untilMs`. */
  advanceTo(untilMs: number): void {
    while (this.runNext(untilMs));
    this.currentMs = Math.max(this.currentMs, untilMs);
  }

  /** Returns a runtime's `Clock` backed by this scheduler. Its timers stop firing once `alive` returns false. */
  clock(alive: () => boolean) {
    return {
      nowMs: () => this.currentMs,
      dateMs: () => this.currentMs,
      schedule: (afterMs: number, callback: () => void) =>
        this.schedule(afterMs, () => {
          if (alive()) callback();
        }),
    };
  }
}
