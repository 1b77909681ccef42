import type { Scheduler } from '../mesh/index.js';

/**
 * The scheduler of one simulated page, backed by the room's virtual clock. While the page is frozen,
 * callbacks are deferred until it thaws. After the page has ended, callbacks are discarded.
 */
export class VirtualLife implements Scheduler {
  readonly #clock: Scheduler;
  #state: 'awake' | 'frozen' | 'ended' = 'awake';
  #held: (() => void)[] = [];
  /** Offset of this page's wall clock from the true time, in milliseconds. */
  aheadMs = 0;

  constructor(clock: Scheduler) {
    this.#clock = clock;
  }

  get isAwake(): boolean {
    return this.#state === 'awake';
  }

  now(): number {
    return this.#clock.now();
  }

  dateMs(): number {
    return this.#clock.dateMs() + this.aheadMs;
  }

  after(delayMs: number, run: () => void): () => void {
    let isWanted = true;
    const cancel = this.#clock.after(
      delayMs,
      this.within(() => {
        if (isWanted) run();
      }),
    );
    return () => {
      isWanted = false;
      cancel();
    };
  }

  soon(run: () => void): void {
    this.#clock.soon(this.within(run));
  }

  /**
   * Wraps a callback so that it is deferred while the page is frozen and ignored after the page has ended.
   */
  within<Given extends readonly unknown[]>(run: (...given: Given) => void): (...given: Given) => void {
    return (...given) => {
      if (this.#state === 'awake') run(...given);
      else if (this.#state === 'frozen') this.#held.push(() => run(...given));
    };
  }

  freeze(): void {
    if (this.#state === 'awake') this.#state = 'frozen';
  }

  thaw(): void {
    if (this.#state !== 'frozen') return;
    this.#state = 'awake';
    for (const run of this.#held.splice(0)) this.soon(run);
  }

  end(): void {
    this.#state = 'ended';
    this.#held = [];
  }
}
