type Timers = { readonly after: (ms: number, run: () => void) => unknown };

/**
 * Throttles a callback. The first request runs it immediately, and further requests within the interval are
 * merged into one call at the end of the interval.
 */
export class Coalesced {
  readonly #run: () => void;
  readonly #everyMs: () => number;
  readonly #scheduler: Timers;
  #isResting = false;
  #isAsked = false;

  /**
   * `everyMs` returns the minimum interval between calls. If it returns 0, every request runs immediately.
   */
  constructor(run: () => void, everyMs: () => number, scheduler: Timers) {
    this.#run = run;
    this.#everyMs = everyMs;
    this.#scheduler = scheduler;
  }

  ask(): void {
    this.#isAsked = this.#isResting;
    if (this.#isResting) return;
    const restMs = this.#everyMs();
    this.#isResting = restMs > 0;
    if (this.#isResting)
      this.#scheduler.after(restMs, () => {
        this.#isResting = false;
        if (this.#isAsked) this.ask();
      });
    this.#run();
  }
}
