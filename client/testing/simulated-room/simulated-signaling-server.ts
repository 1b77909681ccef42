import type { NodeId } from '@quorate/shared/core';
import type { Member } from '@quorate/shared/wire';
import type { RoomInfo } from '../../src/api/types.js';
import type { Scheduler } from '../../src/net/index.js';

/** Latency of messages from the server. It is constant so that messages stay in order. */
const delayMs = 2;
/** How long a member stays listed after its machine disappears without closing the connection. */
const disconnectTimeoutMs = 20_000;
/** Maximum time that a page takes to reconnect after the server restarts. */
const maxReconnectDelayMs = 3_000;

/** Turns the real member list into the list that a malicious server reports. */
type MemberListMutator = (actual: readonly Member[]) => readonly Member[];

/** A page's connection to the server. */
export type VirtualServerConnection = {
  readonly member: Member;
  /** Whether the page is still open. */
  readonly isOpen: () => boolean;
  readonly onMembers: (members: readonly Member[]) => void;
  readonly onState: (state: RoomInfo['server']) => void;
};

/**
 * Simulates the signaling server's member list and outages. It does not relay WebRTC offers and answers;
 * `VirtualSignalingServer` does that.
 */
export class SimulatedSignalingServer {
  readonly #clock: Scheduler;
  readonly #random: () => number;
  /** The connected members, in join order. */
  #connections = new Map<NodeId, VirtualServerConnection>();
  #isUp = true;
  /** Members that have not yet reconnected since the server restarted. */
  #returning = new Map<NodeId, VirtualServerConnection>();
  #mutator: MemberListMutator | null = null;

  /** Creates the simulated server. `random` returns a number between 0 and 1. */
  constructor(clock: Scheduler, random: () => number) {
    this.#clock = clock;
    this.#random = random;
  }

  get isUp(): boolean {
    return this.#isUp;
  }

  /** Adds a page as a member. An earlier connection with the same node id receives no further events. */
  join(connection: VirtualServerConnection): void {
    this.#connections.set(connection.member.nodeId, connection);
    this.#returning.delete(connection.member.nodeId);
    this.#deliver(() => connection.onState(this.#isUp ? 'online' : 'offline'));
    this.#broadcastMembers();
  }

  /**
   * Removes a member. If `isSilent` is set, the connection was not closed cleanly, and the member is removed
   * only after a timeout.
   */
  leave(connection: VirtualServerConnection, isSilent: boolean): void {
    if (this.#returning.get(connection.member.nodeId) === connection)
      this.#returning.delete(connection.member.nodeId);
    const remove = (): void => {
      if (this.#connections.get(connection.member.nodeId) !== connection) return;
      this.#connections.delete(connection.member.nodeId);
      this.#broadcastMembers();
    };
    if (isSilent) {
      this.#clock.after(disconnectTimeoutMs, remove);
      return;
    }
    remove();
    this.#deliver(() => connection.onState('offline'));
  }

  /**
   * Makes the server report a falsified member list to all pages. Pass null to report the real list again.
   */
  setMemberListMutator(mutator: MemberListMutator | null): void {
    this.#mutator = mutator;
    this.#broadcastMembers();
  }

  stop(): void {
    this.#isUp = false;
    for (const connection of this.#connections.values()) this.#deliver(() => connection.onState('offline'));
  }

  /** Restarts the server with an empty member list. Previous members reconnect after random delays. */
  start(): void {
    this.#isUp = true;
    // Some members may still be reconnecting after the previous restart.
    this.#returning = new Map([...this.#returning, ...this.#connections]);
    this.#connections = new Map();
    for (const [node, connection] of this.#returning)
      this.#clock.after(maxReconnectDelayMs * this.#random(), () => {
        if (connection.isOpen() && this.#returning.get(node) === connection && !this.#connections.has(node))
          this.join(connection);
      });
  }

  #broadcastMembers(): void {
    if (!this.#isUp) return;
    const actual = [...this.#connections.values()].map(({ member }) => member);
    const members = this.#mutator?.(actual) ?? actual;
    for (const { onMembers } of this.#connections.values()) this.#deliver(() => onMembers(members));
  }

  #deliver(callback: () => void): void {
    this.#clock.after(delayMs, callback);
  }
}
