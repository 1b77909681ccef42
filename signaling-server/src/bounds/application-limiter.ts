import { evictOldest } from '@quorate/shared/core';
import { isListed, type RoomPolicy } from '@quorate/shared/wire';
import type { ServerLimits } from '../limits.js';
import { RateLimiter } from './rate-limiter.js';

/** An address is throttled in a room once the teacher has removed this many of its keys. */
const removalsBeforeThrottling = 16;
/** Applications per window from a throttled address. It is not blocked, because a whole school may share it. */
const maxThrottledApplications = 10;
/** Applications per window from a key that the teacher has listed, or from a connection outside a locked room. */
const maxRepeatedApplications = 3;
const maxRememberedApplicants = 65_536;

/** Limits the applications that reach a room's host, so that a script on one address cannot crowd out the others. */
export class ApplicationLimiter {
  readonly #perRoom: RateLimiter;
  readonly #perAddress: RateLimiter;
  readonly #perThrottledAddress: RateLimiter;
  readonly #perApplicant: RateLimiter;
  /** The address from which each key last applied. */
  readonly #addresses = new Map<string, string>();

  constructor({ maxApplications, messageWindowMs }: ServerLimits) {
    this.#perRoom = new RateLimiter(2 * maxApplications, messageWindowMs);
    this.#perApplicant = new RateLimiter(maxRepeatedApplications, messageWindowMs);
    this.#perAddress = new RateLimiter(maxApplications, messageWindowMs);
    this.#perThrottledAddress = new RateLimiter(maxThrottledApplications, messageWindowMs);
  }

  /** Resolves to whether the teachers may be shown a waiting applicant. It may share its address with a script. */
  async announce({ host }: RoomPolicy, connection: string): Promise<boolean> {
    return !(
      (await this.#perApplicant.consume(connection, 1)) || (await this.#perRoom.consume(`${host} waiting`, 1))
    );
  }

  /** Resolves to whether an application may be forwarded. */
  async admit(policy: RoomPolicy, nodeId: string, address: string): Promise<boolean> {
    const { host, removed } = policy;
    if (isListed(policy, nodeId)) return !(await this.#perApplicant.consume(`${host} ${nodeId}`, 1));
    const removals = removed.filter((node) => this.#addresses.get(node) === address).length;
    const limiter = removals < removalsBeforeThrottling ? this.#perAddress : this.#perThrottledAddress;
    if ((await limiter.consume(`${host} ${address}`, 1)) || (await this.#perRoom.consume(host, 1)))
      return false;
    this.#addresses.set(nodeId, address);
    evictOldest(this.#addresses, maxRememberedApplicants);
    return true;
  }
}
