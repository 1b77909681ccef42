/**
 * A timer queue with one bucket per millisecond, each in insertion order. Unlike a heap, it adds and removes
 * in constant time however many callbacks are pending.
 */
export class CalendarQueue {
  readonly #buckets = new Map<number, (() => void)[]>();
  #nowMs = 0;

  get nowMs(): number {
    return this.#nowMs;
  }

  /** Schedules a callback. `afterMs` is rounded to whole milliseconds. */
  add(afterMs: number, callback: () => void): void {
    const dueMs = this.#nowMs + Math.round(afterMs);
    const bucket = this.#buckets.get(dueMs);
    if (bucket === undefined) this.#buckets.set(dueMs, [callback]);
    else bucket.push(callback);
  }

  /** Advances time by `forMs` and runs the callbacks that become due, including those that they schedule. */
  runFor(forMs: number): void {
    const untilMs = this.#nowMs + forMs;
    for (;;) {
      const bucket = this.#buckets.get(this.#nowMs);
      // The bucket can grow during the loop, when a callback schedules another for the same time.
      for (let i = 0; bucket !== undefined && i < bucket.length; i++) bucket[i]?.();
      this.#buckets.delete(this.#nowMs);
      if (this.#nowMs >= untilMs) return;
      this.#nowMs += 1;
    }
  }
}
