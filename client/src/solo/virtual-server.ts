import type { NodeId } from '@quorate/shared/core';
import type { Member } from '@quorate/shared/wire';
import type { RoomInfo } from '../api/types.js';
import type { Scheduler } from '../mesh/index.js';

/** Latency of messages from the server. It is constant so that messages stay in order. */
const delayMs = 2;
/** How long a member stays listed after its machine disappears without closing the connection. */
const noticedAfterMs = 20_000;
/** Maximum time that a page takes to reconnect after the server restarts. */
const backWithinMs = 3_000;

/** Turns the real member list into the list that a malicious server reports. */
type Lie = (truth: readonly Member[]) => readonly Member[];

/** A page's connection to the server. */
export type VirtualSeat = {
  readonly member: Member;
  /** Whether the page is still open. */
  readonly isOpen: () => boolean;
  readonly onMembers: (members: readonly Member[]) => void;
  readonly onState: (state: RoomInfo['server']) => void;
};

/**
 * Simulates the signaling server's member list and availability. Signals are carried separately, by the
 * mesh's `VirtualRelay`.
 */
export class VirtualServer {
  readonly #clock: Scheduler;
  readonly #random: () => number;
  /** The connected members, in join order. */
  #seats = new Map<NodeId, VirtualSeat>();
  #isUp = true;
  /** Members that have not yet reconnected since the server restarted. */
  #returning = new Map<NodeId, VirtualSeat>();
  #lie: Lie | null = null;

  /** `random` returns a number between 0 and 1. */
  constructor(clock: Scheduler, random: () => number) {
    this.#clock = clock;
    this.#random = random;
  }

  get isUp(): boolean {
    return this.#isUp;
  }

  /** Adds a page as a member. An earlier connection with the same node id receives no further events. */
  join(seat: VirtualSeat): void {
    this.#seats.set(seat.member.nodeId, seat);
    this.#returning.delete(seat.member.nodeId);
    this.#tell(() => seat.onState(this.#isUp ? 'online' : 'offline'));
    this.#tellMembers();
  }

  /**
   * Removes a member. If `isSilent` is set, the connection was not closed cleanly, and the member is removed
   * only after a timeout.
   */
  leave(seat: VirtualSeat, isSilent: boolean): void {
    if (this.#returning.get(seat.member.nodeId) === seat) this.#returning.delete(seat.member.nodeId);
    const go = (): void => {
      if (this.#seats.get(seat.member.nodeId) !== seat) return;
      this.#seats.delete(seat.member.nodeId);
      this.#tellMembers();
    };
    if (isSilent) {
      this.#clock.after(noticedAfterMs, go);
      return;
    }
    go();
    this.#tell(() => seat.onState('offline'));
  }

  /**
   * Makes the server report a falsified member list to all pages. Pass null to report the real list again.
   */
  tell(lie: Lie | null): void {
    this.#lie = lie;
    this.#tellMembers();
  }

  stop(): void {
    this.#isUp = false;
    for (const seat of this.#seats.values()) this.#tell(() => seat.onState('offline'));
  }

  /** Restarts the server with an empty member list. Previous members reconnect after random delays. */
  start(): void {
    this.#isUp = true;
    // Some members may still be reconnecting after the previous restart.
    this.#returning = new Map([...this.#returning, ...this.#seats]);
    this.#seats = new Map();
    for (const [node, seat] of this.#returning)
      this.#clock.after(backWithinMs * this.#random(), () => {
        if (seat.isOpen() && this.#returning.get(node) === seat && !this.#seats.has(node)) this.join(seat);
      });
  }

  #tellMembers(): void {
    if (!this.#isUp) return;
    const truth = [...this.#seats.values()].map(({ member }) => member);
    const members = this.#lie?.(truth) ?? truth;
    for (const { onMembers } of this.#seats.values()) this.#tell(() => onMembers(members));
  }

  #tell(what: () => void): void {
    this.#clock.after(delayMs, what);
  }
}
