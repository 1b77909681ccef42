import type { Limits } from '../limits.js';

/** The reason why a relay packet was dropped. */
export type Drop = 'off' | 'no-member' | 'over-rate' | 'member-busy';

/**
 * Fixed cost added to each packet's size for rate limiting. Even tiny packets use CPU time, and this cost
 * limits a room to about 16,000 packets per second.
 */
export const packetCostBytes = 2048;

/** Measures a rate per second as an exponential moving average with a time constant of one second. */
export class Meter {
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
export class Relay {
  readonly passed = { packets: 0, bytes: 0 };
  readonly dropped = new Map<Drop, number>();
  readonly #all = new Meter();

  constructor(
    private readonly limits: Limits,
    readonly isOn: boolean,
  ) {}

  /**
   * Charges a packet to the rate meters and returns true, or returns false if it would exceed a limit.
   *
   * A room may use at most the server's unused capacity, and a tab at most its room's unused capacity (like
   * dynamic thresholds in a shared-buffer switch). Heavy senders therefore throttle each other, while light
   * senders are unaffected.
   */
  admit(tab: Meter, room: Meter, bytes: number, nowMs: number): boolean {
    const { relayTabRateMax, relayRoomRateMax, relayRateMax } = this.limits;
    const cost = bytes + packetCostBytes;
    const leftOfRoom = Math.min(relayRoomRateMax, relayRateMax - this.#all.read(nowMs)) - room.read(nowMs);
    if (tab.read(nowMs) + cost > Math.min(relayTabRateMax, leftOfRoom)) return false;
    tab.add(cost, nowMs);
    room.add(cost, nowMs);
    this.#all.add(cost, nowMs);
    return true;
  }

  notePassed(bytes: number): void {
    this.passed.packets += 1;
    this.passed.bytes += bytes;
  }

  noteDropped(reason: Drop): void {
    this.dropped.set(reason, (this.dropped.get(reason) ?? 0) + 1);
  }
}
