import { nextFloat, seedRandom } from '@quorate/shared/core';
import { SimulatedRoom } from '../simulated-room/simulated-room.js';
import type { VirtualServerConnection } from '../simulated-room/simulated-signaling-server.js';
import type { VirtualTab } from '../simulated-room/virtual-tab.js';

/** Time after which the real server drops the socket of a suspended page. */
const socketTimeoutMs = 18_000;
const rejoinMs = 500;
const names = ['Teacher', 'Ada', 'Bo', 'Cy', 'Di', 'Ed', 'Flo'];

/** A simulated room with a teacher, and students whose phones lock and whose Wi-Fi stalls. */
export class PhoneRoom extends SimulatedRoom {
  readonly #sockets = new Map<string, VirtualServerConnection>();
  readonly #stalledUntilMs = new Map<string, number>();
  readonly #cancelTimeouts = new Map<VirtualTab, () => void>();

  constructor(studentCount: number, seed: number, maxDelayMs: number) {
    super(studentCount + 1, seed, { isFast: true, hasSpares: true, names });
    const connect = this.server.connect.bind(this.server);
    this.server.connect = (socket) => {
      this.#sockets.set(socket.member.nodeId, socket);
      connect(socket);
    };
    const random = seedRandom(seed, 'Wi-Fi');
    const lastDueMs = new Map<string, number>();
    const sampleDelay = (kind: string, ...ends: readonly string[]): number => {
      const [nowMs, route] = [this.clock.now(), kind + ends.join()];
      const startMs = Math.max(nowMs, ...ends.map((end) => this.#stalledUntilMs.get(end) ?? 0));
      // Arrival times on a route increase strictly, so that rounding cannot reorder its messages.
      const dueMs = Math.max(startMs + maxDelayMs * nextFloat(random), lastDueMs.get(route) ?? 0) + 0.001;
      lastDueMs.set(route, dueMs);
      return dueMs - nowMs;
    };
    this.network.onMessage = (from, to) => {
      this.network.latencyMs = () => sampleDelay('link', from, to);
    };
    this.relay.delayMs = ({ from, to }) => sampleDelay('signal', from, to);
    for (const tab of this.tabs) tab.open();
    this.advance(3_000);
  }

  get students(): readonly VirtualTab[] {
    return this.tabs.slice(1);
  }

  /** The students' tabs and those of their spare nodes. */
  get nodeTabs(): readonly VirtualTab[] {
    return this.students.flatMap(withSpares);
  }

  /** Returns the student whose phone runs a node. */
  findOwner(node: string): VirtualTab | undefined {
    return this.students.find((tab) => withSpares(tab).some(({ id }) => id === node));
  }

  /** Delays a phone's traffic without losing any. */
  stall(phone: VirtualTab, ms: number): void {
    for (const { id } of withSpares(phone)) this.#stalledUntilMs.set(id, this.clock.now() + ms);
  }

  dropLinks(phone: VirtualTab): void {
    for (const connection of this.network.live)
      if (this.findOwner(connection.owner) === phone) connection.fail('ice-failed');
  }

  isStalled({ id }: VirtualTab): boolean {
    return this.clock.now() < (this.#stalledUntilMs.get(id) ?? 0);
  }

  /** Suspends a phone's page, which keeps its memory. Some phones also turn off their radio, and lose their links. */
  lock(phone: VirtualTab, losesLinks = false): void {
    if (!phone.isOpen || phone.isFrozen) return;
    phone.setHidden(true);
    phone.freeze();
    if (losesLinks) this.dropLinks(phone);
    const sockets = this.#listSockets(phone);
    const dropSockets = (): void => {
      for (const socket of sockets) this.server.leave(socket, false);
    };
    this.#cancelTimeouts.set(phone, this.clock.after(socketTimeoutMs, dropSockets));
  }

  unlock(phone: VirtualTab): void {
    this.#cancelTimeouts.get(phone)?.();
    phone.thaw();
    phone.setHidden(false);
    for (const socket of this.#listSockets(phone))
      if (!this.server.members.includes(socket.member))
        this.clock.after(rejoinMs, () => socket.isOpen() && this.server.join(socket));
  }

  #listSockets(phone: VirtualTab): readonly VirtualServerConnection[] {
    return withSpares(phone).flatMap(({ id }) => this.#sockets.get(id) ?? []);
  }
}

function withSpares(tab: VirtualTab): readonly VirtualTab[] {
  return [tab, ...tab.spares.values()];
}
