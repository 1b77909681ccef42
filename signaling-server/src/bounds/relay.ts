import type { ServerLimits } from '../limits.js';

/** The reason why a relay packet was dropped. */
export type RelayDropReason = 'off' | 'no-member' | 'over-rate' | 'member-busy';

/**
 * Fixed cost added to each packet's size for rate limiting. Even tiny packets use CPU time, and this cost
 * limits a room to about 16,000 packets per second.
 */
export const relayPacketOverheadBytes = 2048;

/** Measures a rate per second as an exponential moving average with a time constant of one second. */
export class RateMeter {
  #rate = 0;
  #atMs = 0;

  read(nowMs: number): number {
    this.#rate *= Math.exp((this.#atMs - nowMs) / 1000);
    this.#atMs = nowMs;
    return this.#rate;
  }

  add(amount: number, nowMs: number): number {
    this.#rate = this.read(nowMs) + amount;
    return this.#rate;
  }
}

/**
 * Enforces the relay's rate limits and counts forwarded and dropped packets. The packets are end-to-end
 * encrypted, and the server never inspects them.
 */
export class RelayLimiter {
  readonly forwarded = { packets: 0, bytes: 0 };
  readonly dropped = new Map<RelayDropReason, number>();
  readonly #all = new RateMeter();

  constructor(
    private readonly limits: ServerLimits,
    readonly isEnabled: boolean,
  ) {}

  /**
   * Returns whether a packet is within the rate limits, and counts it if so.
   *
   * A room may use no more bandwidth than the server has left unused, and a tab no more than its room has
   * left unused. Heavy senders therefore throttle each other, while light senders are unaffected.
   */
  admit(tab: RateMeter, room: RateMeter, bytes: number, nowMs: number): boolean {
    const { maxRelayRatePerTab, maxRelayRatePerRoom, maxRelayRate } = this.limits;
    const cost = bytes + relayPacketOverheadBytes;
    const roomHeadroom =
      Math.min(maxRelayRatePerRoom, maxRelayRate - this.#all.read(nowMs)) - room.read(nowMs);
    if (tab.read(nowMs) + cost > Math.min(maxRelayRatePerTab, roomHeadroom)) return false;
    tab.add(cost, nowMs);
    room.add(cost, nowMs);
    this.#all.add(cost, nowMs);
    return true;
  }

  recordForwarded(bytes: number): void {
    this.forwarded.packets += 1;
    this.forwarded.bytes += bytes;
  }

  recordDropped(reason: RelayDropReason): void {
    this.dropped.set(reason, (this.dropped.get(reason) ?? 0) + 1);
  }
}
