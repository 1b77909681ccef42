import type { BrowserContext, WebError } from '@playwright/test';

/** Maximum number of errors collected. Further ones rarely add information. */
const maxErrors = 20;

/** Collects uncaught page errors from all watched browser contexts. */
export class PageErrors {
  readonly #watched = new WeakSet<BrowserContext>();
  #errors: string[] = [];

  /** Starts collecting errors from all current and future pages of a context. */
  watch(context: BrowserContext): void {
    if (this.#watched.has(context)) return;
    this.#watched.add(context);
    context.on('weberror', (error) => this.#add(error));
  }

  /** Returns the collected errors and clears them. A test that provokes errors must call this itself. */
  take(): readonly string[] {
    const errors = this.#errors;
    this.#errors = [];
    return errors;
  }

  #add(error: WebError): void {
    const cause = error.error();
    const text = `${error.page()?.url()}: ${cause.stack ?? cause.message}`;
    if (this.#errors.length >= maxErrors) return;
    this.#errors.push(text);
    // Log it immediately, so that it is visible before any resulting failure, and in benchmarks, which never
    // check.
    console.error(`page error: ${text}`);
  }
}

/**
 * The page error collector of this test worker. It is shared because pages opened in `beforeAll` belong to
 * several tests.
 */
export const pageErrors = new PageErrors();
