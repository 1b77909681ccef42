/**
 * Runs callbacks in isolation, so that one exception does not stop the others. Only the first of consecutive
 * failures is reported as an uncaught error, because a callback that fails in every frame would flood the
 * console.
 */
export class ErrorGuard {
  readonly #report: (cause: unknown) => void;
  readonly #failing = new Set<unknown>();

  constructor(report = reportUncaught) {
    this.#report = report;
  }

  /** Runs `step`, which `key` identifies, and returns whether it completed without throwing. */
  run(key: unknown, step: () => void): boolean {
    try {
      step();
    } catch (cause) {
      if (!this.#failing.has(key)) this.#report(cause);
      this.#failing.add(key);
      return false;
    }
    this.#failing.delete(key);
    return true;
  }

  /**
   * Forgets that the callback identified by `key` has failed. Call it when that callback will not run again.
   */
  forget(key: unknown): void {
    this.#failing.delete(key);
  }
}

function reportUncaught(cause: unknown): void {
  queueMicrotask(() => {
    throw cause;
  });
}
