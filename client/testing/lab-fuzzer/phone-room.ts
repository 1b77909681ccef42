import { nextFloat, seedRandom } from '@quorate/protocols/core';
import { SimulatedRoom } from '../simulated-room/simulated-room.js';
import type { VirtualServerConnection } from '../simulated-room/simulated-signaling-server.js';
import type { VirtualTab } from '../simulated-room/virtual-tab.js';

/** Time after which the real server drops the socket of a suspended page. */
const socketTimeoutMs = 18_000;
/** The longest time that the mesh takes to retry a link after an outage: a set-up timeout and a backoff. */
const relinkMs = 30_000;
const rejoinMs = 500;
const names = ['Teacher', 'Ada', 'Bo', 'Cy', 'Di', 'Ed', 'Flo'];

export type Attendance = {
  /** Whether the host is one of the students. Otherwise the host is a teacher. */
  readonly isStudyGroup?: boolean;
  /** Whether the teacher has an assistant, whom the test must appoint co-host. */
  readonly hasCoHost?: boolean;
  /** Whether the last student misses the start. */
  readonly hasLatecomer?: boolean;
  /** The number of students who miss the start, if it is more than one. */
  readonly latecomerCount?: number;
  /** Returns by how many ms a phone's clock is wrong. */
  readonly getClockOffsetMs?: () => number;
};

/** A simulated room with students whose phones lock and whose Wi-Fi stalls. */
export class PhoneRoom extends SimulatedRoom {
  readonly teacher: VirtualTab | undefined;
  /** The teacher and the assistant. */
  readonly teachers: readonly VirtualTab[];
  /** The students who have arrived and not gone home. */
  readonly students: VirtualTab[];
  readonly latecomers: VirtualTab[];
  #isPartitioned = false;
  #relinkDeadlineMs = 0;
  readonly #sockets = new Map<string, VirtualServerConnection>();
  readonly #stalledUntilMs = new Map<string, number>();
  readonly #cancelTimeouts = new Map<VirtualTab, () => void>();

  constructor(studentCount: number, seed: number, maxDelayMs: number, attendance: Attendance) {
    const { isStudyGroup, hasCoHost, hasLatecomer, latecomerCount = Number(hasLatecomer ?? 0) } = attendance;
    const present = names.slice(isStudyGroup ? 1 : 0, studentCount + 1);
    if (hasCoHost) present.splice(1, 0, 'Assistant');
    super(present.length, seed, { isFast: true, hasSpares: true, names: present });
    this.teacher = isStudyGroup ? undefined : this.host;
    this.teachers = this.tabs.slice(0, -studentCount);
    this.students = this.tabs.slice(-studentCount);
    this.latecomers = this.students.splice(studentCount - latecomerCount);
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
    this.server.roundTripMs = (node) => sampleDelay('ping', node);
    for (const tab of this.tabs) tab.setClockOffset(attendance.getClockOffsetMs?.() ?? 0);
    for (const tab of this.tabs) if (!this.latecomers.includes(tab)) tab.open();
    this.advance(3_000);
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

  /** Takes a phone out of the Wi-Fi's range for longer than its links and sockets survive. Its page keeps running. */
  disconnect(phone: VirtualTab, ms: number): void {
    this.stall(phone, ms);
    this.clock.after(socketTimeoutMs, () => {
      this.dropLinks(phone);
      for (const socket of this.#listSockets(phone)) this.server.leave(socket, false);
    });
    this.clock.after(ms, () => this.#rejoin(phone));
  }

  /** Blocks the links between these phones and all others. Every phone still reaches the server. */
  partition(side: readonly VirtualTab[]): void {
    const isInside = (node: string) => side.some((tab) => tab === this.findOwner(node));
    this.#isPartitioned = side.length > 0;
    this.#relinkDeadlineMs = this.clock.now() + relinkMs;
    this.network.isCut = (one, other) => isInside(one) !== isInside(other);
    for (const connection of this.network.live)
      if (connection.remote && this.network.isCut(connection.owner, connection.remote.owner))
        connection.fail('ice-failed');
  }

  setServerUp(isUp: boolean): void {
    this.relay.isDown = !isUp;
    this.#relinkDeadlineMs = this.clock.now() + relinkMs;
    this.server[isUp ? 'start' : 'stop']();
  }

  /** Returns whether the network keeps a tab's traffic from some other tab. A new link needs the server. */
  isStalled(tab: VirtualTab): boolean {
    const nowMs = this.clock.now();
    if (this.#isPartitioned || !this.server.isUp) return true;
    return (
      nowMs < (this.#stalledUntilMs.get(tab.id) ?? 0) ||
      (nowMs < this.#relinkDeadlineMs && this.#lacksLink(tab))
    );
  }

  #lacksLink(tab: VirtualTab): boolean {
    const awake = this.nodeTabs.filter(({ isOpen, isFrozen }) => isOpen && !isFrozen);
    return (
      awake.includes(tab) && awake.some((peer) => peer !== tab && !tab.room.reachability.peers.has(peer.id))
    );
  }

  /** Suspends a phone's page, which keeps its memory. Some phones also turn off their radio, and lose their links. */
  lock(phone: VirtualTab, losesLinks = false): void {
    if (!phone.isOpen || phone.isFrozen) return;
    phone.setHidden(true);
    // A browser finishes the turn in which the page reports that it is hidden.
    this.clock.run();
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
    this.#rejoin(phone);
  }

  #rejoin(phone: VirtualTab): void {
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
