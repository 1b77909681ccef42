import { setTimeout as sleep } from 'node:timers/promises';
import type { Refused } from '@quorate/shared/wire';
import type { Limits } from '../limits.js';
import { refuseRate } from '../refuse.js';
import type { Visitor } from '../visitor.js';
import { Limiter } from './limiter.js';

/**
 * Rate-limits clients that guess room codes or open many rooms. A connection over its limit is refused. An IP
 * address over its limit is only delayed, because a whole school may share it. Joining an existing room does
 * not count towards the limits.
 */
export class Attempts {
  readonly #ofConnection: Limiter;
  readonly #ofAddress: Limiter;
  #slowed = 0;

  constructor(private readonly limits: Limits) {
    this.#ofConnection = new Limiter(limits.connectionAttemptsMax, limits.attemptsWindowMs);
    this.#ofAddress = new Limiter(limits.addressAttemptsMax, limits.attemptsWindowMs);
  }

  get slowed(): number {
    return this.#slowed;
  }

  /**
   * Resolves to undefined when the attempt may proceed, or to a refusal. Correct and wrong codes are refused
   * and delayed alike, so that the response does not reveal a correct guess.
   */
  async admit({ socket, address }: Visitor, isHit: boolean): Promise<Refused | undefined> {
    const price = isHit ? 0 : 1;
    const overdrawn = await this.#ofConnection.pay(socket.id, price);
    if (overdrawn) return refuseRate(overdrawn.retryAfterMs);
    if (await this.#ofAddress.pay(address, price)) {
      this.#slowed += 1;
      await sleep(this.limits.slowAttemptMs, undefined, { ref: false });
    }
    return undefined;
  }
}
