import { RateLimiterMemory, RateLimiterRes } from 'rate-limiter-flexible';

/**
 * Describes an exceeded rate limit: how long to wait, and how many points have been used in the current
 * window.
 */
export type Overdrawn = { readonly retryAfterMs: number; readonly pointsUsed: number };

/**
 * An in-memory, fixed-window rate limiter that counts points per key. A key expires at the end of its window.
 */
export class Limiter {
  readonly #points: RateLimiterMemory;

  constructor(pointsMax: number, windowMs: number) {
    this.#points = new RateLimiterMemory({ points: pointsMax, duration: windowMs / 1000 });
  }

  async pay(key: string, points: number): Promise<Overdrawn | undefined> {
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

  async fine(key: string, points: number): Promise<void> {
    await this.#points.penalty(key, points);
  }

  async refund(key: string, points: number): Promise<void> {
    await this.#points.reward(key, points);
  }
}
