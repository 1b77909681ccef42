import { setTimeout as sleep } from 'node:timers/promises';
import type { RefusedResponse } from '@quorate/shared/wire';
import type { ServerLimits } from '../limits.js';
import { createRateLimitRefusal } from '../refuse.js';
import type { ConnectedClient } from '../rooms/state.js';
import { RateLimiter } from './rate-limiter.js';

/**
 * Rate-limits clients that guess room codes or open many rooms. A connection over its limit is refused. An IP
 * address over its limit is only delayed, because a whole school may share it. Joining an existing room does
 * not count towards the limits.
 */
export class JoinAttemptLimiter {
  readonly #perConnection: RateLimiter;
  readonly #perAddress: RateLimiter;
  #delayedCount = 0;

  constructor(private readonly limits: ServerLimits) {
    this.#perConnection = new RateLimiter(limits.maxAttemptsPerConnection, limits.attemptsWindowMs);
    this.#perAddress = new RateLimiter(limits.maxAttemptsPerAddress, limits.attemptsWindowMs);
  }

  get delayedCount(): number {
    return this.#delayedCount;
  }

  /**
   * Resolves to undefined when the attempt may proceed, or to a refusal. Correct and wrong codes are refused
   * and delayed alike, so that the response does not reveal a correct guess.
   */
  async admit(
    { socket, address }: ConnectedClient,
    roomExists: boolean,
  ): Promise<RefusedResponse | undefined> {
    const cost = roomExists ? 0 : 1;
    const exceeded = await this.#perConnection.consume(socket.id, cost);
    if (exceeded) return createRateLimitRefusal(exceeded.retryAfterMs);
    if (await this.#perAddress.consume(address, cost)) {
      this.#delayedCount += 1;
      await sleep(this.limits.attemptDelayMs, undefined, { ref: false });
    }
    return undefined;
  }
}
