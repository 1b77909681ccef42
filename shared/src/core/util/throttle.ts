type Timers = { readonly after: (ms: number, run: () => void) => unknown };

/**
 * Throttles a callback. The first request runs it immediately, and further requests within the interval are
 * merged into one call at the end of the interval.
 */
export class Throttle {
  readonly #run: () => void;
  readonly #everyMs: () => number;
  readonly #scheduler: Timers;
  #isCoolingDown = false;
  #isPending = false;

  /**
   * `everyMs` returns the minimum interval between calls. If it returns 0, every request runs immediately.
   */
  constructor(run: () => void, everyMs: () => number, scheduler: Timers) {
    this.#run = run;
    this.#everyMs = everyMs;
    this.#scheduler = scheduler;
  }

  request(): void {
    this.#isPending = this.#isCoolingDown;
    if (this.#isCoolingDown) return;
    const cooldownMs = this.#everyMs();
    this.#isCoolingDown = cooldownMs > 0;
    if (this.#isCoolingDown)
      this.#scheduler.after(cooldownMs, () => {
        this.#isCoolingDown = false;
        if (this.#isPending) this.request();
      });
    this.#run();
  }
}
