import { RateLimiterMemory, RateLimiterRes } from 'rate-limiter-flexible';

/**
 * Describes an exceeded rate limit: how long to wait, and how many points have been used in the current
 * window.
 */
export type RateLimitExceeded = { readonly retryAfterMs: number; readonly pointsUsed: number };

/**
 * An in-memory, fixed-window rate limiter that counts points per key. A key expires at the end of its window.
 */
export class RateLimiter {
  readonly #points: RateLimiterMemory;

  constructor(maxPoints: number, windowMs: number) {
    this.#points = new RateLimiterMemory({ points: maxPoints, duration: windowMs / 1000 });
  }

  async consume(key: string, points: number): Promise<RateLimitExceeded | undefined> {
    try {
      await this.#points.consume(key, points);
      return undefined;
    } catch (reason) {
      // The library rejects with a `RateLimiterRes` when the limit is exceeded, and with an `Error` on
      // failure.
      if (reason instanceof RateLimiterRes) {
        return { retryAfterMs: reason.msBeforeNext, pointsUsed: reason.consumedPoints };
      }
      throw reason;
    }
  }

  async penalise(key: string, points: number): Promise<void> {
    await this.#points.penalty(key, points);
  }
}
