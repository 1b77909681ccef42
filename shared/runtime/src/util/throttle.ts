type Timers = { readonly after: (ms: number, run: () => void) => unknown };

/**
 * Throttles a callback. The first request runs it immediately, and further requests within the interval are
 * merged into one call at the end of the interval.
 */
export class Throttle {
  readonly #run: () => void;
  readonly #everyMs: () => number;
  readonly #scheduler: Timers;
  readonly #burst: () => number;
  /** The part of the burst that is used up. It falls by one per interval. */
  #used = 0;
  #isPending = false;

  /**
   * `everyMs` returns the minimum interval between calls. If it returns 0, every request runs immediately.
   * `burst` returns how many calls may run without that interval after a quiet period, as in a token bucket.
   */
  constructor(run: () => void, everyMs: () => number, scheduler: Timers, burst = () => 1) {
    this.#burst = burst;
    this.#run = run;
    this.#everyMs = everyMs;
    this.#scheduler = scheduler;
  }

  request(): void {
    this.#isPending = this.#used >= this.#burst();
    if (this.#isPending) return;
    this.#used += 1;
    if (this.#used === 1) this.#coolDown();
    this.#run();
  }

  #coolDown(): void {
    const cooldownMs = this.#everyMs();
    if (cooldownMs > 0)
      this.#scheduler.after(cooldownMs, () => {
        this.#used = Math.min(this.#used, this.#burst()) - 1;
        if (this.#used > 0) this.#coolDown();
        if (this.#isPending) this.request();
      });
    else this.#used = 0;
  }
}
