import { type NodeId, nextFloat, nextInt, type RandomState, seedRandom } from '@quorate/shared/core';
import { encodeEvents, encodeEventsHere, nodeIdOf } from '@quorate/shared/wire';
import { type ConnectionEvents, createMesh, type IdentityPort, type Mesh } from '../mesh/index.js';
import { virtualSignature } from '../mesh/virtual-identity.js';
import type {
  VirtualClock,
  VirtualConnection,
  VirtualNetwork,
  VirtualRelay,
} from '../mesh/virtual-network.js';
import { Lab, type LabListener } from '../node/index.js';
import type { StoredKeys } from '../node/keys/index.js';
import type { VirtualDisks } from '../node/virtual-disks.js';
import { virtualKeys, virtualSignatures } from '../node/virtual-ports.js';
import { startVirtualWorker } from '../node/virtual-worker.js';
import {
  compareVersions,
  createDocument,
  foundRoom,
  noAnswers,
  noLies,
  type PagePort,
  Quorate,
  Room,
  type RoomVersion,
  type Signer,
  type TabRecord,
  type ToKeep,
} from '../room/index.js';
import { VirtualLife } from './virtual-life.js';
import type { VirtualSeat, VirtualServer } from './virtual-server.js';

const noSecrets = { lies: noLies, answers: noAnswers };
/**
 * Maximum time that a thawed page takes to notice that another page has taken over its node. It equals the
 * lease renewal interval.
 */
const learnsWithinMs = 2_000;
/** Time allowed for a superseded page to shut down and close its connections. */
const goneWithinMs = 5_000;

/** The clock, network, server, disks and settings that all tabs of a simulated room share. */
export type VirtualWorld = {
  readonly code: string;
  readonly seed: number;
  readonly clock: VirtualClock;
  readonly network: VirtualNetwork;
  readonly relay: VirtualRelay;
  readonly server: VirtualServer;
  readonly disks: VirtualDisks;
  /** The prefix of the host's node id, as it appears in an invitation link. */
  readonly hostKey: string | null;
  /** Maximum number of tabs for which the room forms a full mesh. Defaults to the production value. */
  readonly fullMeshMax?: number | undefined;
  /**
   * Whether to use a faster but less compact trace encoding, for simulations that do not measure message
   * sizes.
   */
  readonly isFast?: boolean | undefined;
  /** Called when a tab adopts a new version of the room document. */
  readonly onVersion?: ((tab: VirtualTab, version: RoomVersion) => void) | undefined;
};

/** The objects that exist only while a tab's page is open. */
type OpenPage = {
  readonly life: VirtualLife;
  readonly events: EventTarget;
  readonly connections: readonly VirtualConnection[];
  readonly mesh: Mesh;
  readonly room: Room;
  readonly quorate: Quorate;
  readonly seat: VirtualSeat;
};

/**
 * A browser tab in a simulated room. Its identity, disk and stored room state survive closing and reopening,
 * as they do in a browser profile.
 */
export class VirtualTab {
  readonly name: string;
  /** Whether the tab only watches the room and runs no node. */
  readonly isWatching: boolean;
  /** Why the tab's participation has ended, or null if it has not. */
  over: 'ended' | 'removed' | null = null;
  isHidden = false;
  /** The nodes whose traces this tab subscribes to. */
  shown: Parameters<Room['trace']['look']>[0] = 'nothing';
  /** Whether the page keeps running after the host has removed it, as a malicious client would. */
  isDefiant = false;
  readonly #world: VirtualWorld;
  #keys: StoredKeys;
  #id: NodeId;
  readonly #chance: RandomState;
  readonly #visibility = new Set<() => void>();
  /** The newest room document version in this tab's storage. */
  #version: RoomVersion | null = null;
  #inForce: RoomVersion | null = null;
  #tabs: readonly TabRecord[] = [];
  #secrets: Pick<ToKeep, 'lies' | 'answers'> = noSecrets;
  #generation = 0;
  #profiles = 1;
  #aheadMs = 0;
  #page: OpenPage | null = null;
  /**
   * A superseded page of this tab, which may not have noticed yet that a new page has taken over its node.
   */
  #former: OpenPage | null = null;
  #haltedAtMs = Number.POSITIVE_INFINITY;

  constructor(name: string, world: VirtualWorld, isWatching = false) {
    this.name = name;
    this.isWatching = isWatching;
    this.#world = world;
    this.#keys = virtualKeys(name);
    this.#id = nodeIdOf(this.#keys.publicKey);
    this.#chance = seedRandom(world.seed, name);
  }

  get id(): NodeId {
    return this.#id;
  }

  get isOpen(): boolean {
    return this.#page !== null;
  }

  get isFrozen(): boolean {
    return this.#page !== null && !this.#page.life.isAwake;
  }

  /** The room document version that the open page uses, or the stored version if the tab is closed. */
  get version(): RoomVersion | null {
    return this.#page === null ? this.#version : this.#inForce;
  }

  get room(): Room {
    return this.#open.room;
  }

  /** This tab's `window.quorate` API. */
  get quorate(): Quorate {
    return this.#open.quorate;
  }

  get mesh(): Mesh {
    return this.#open.mesh;
  }

  get #open(): OpenPage {
    if (this.#page === null) throw new Error(`the tab ${this.name} is closed`);
    return this.#page;
  }

  /** Creates and signs the initial room document, with this tab as the host. */
  found(): void {
    const { publicKey } = this.#keys;
    const signer: Signer = {
      node: this.id,
      publicKey,
      sign: (bytes, done) => done(virtualSignature(publicKey, bytes)),
    };
    const { code, clock } = this.#world;
    foundRoom(signer, createDocument(code, this.id, clock.dateMs()), (version) => {
      this.#version = version;
    });
  }

  /**
   * Opens or reopens the tab. A reopened tab is the same node with its stored state, unless its disk has been
   * lost.
   */
  open(): void {
    if (this.#page !== null) return;
    if (this.#generation > 0 && !this.#world.disks.has(this.id)) this.clearStorage();
    this.#generation += 1;
    this.over = null;
    const { clock, relay, server } = this.#world;
    const life = new VirtualLife(clock);
    life.aheadMs = this.#aheadMs;
    const events = new EventTarget();
    const connections: VirtualConnection[] = [];
    const mesh = this.#createMesh(life, events, connections);
    const seat: VirtualSeat = {
      member: { nodeId: this.id, name: this.name, watch: this.isWatching },
      isOpen: () => this.#page?.seat === seat,
      onMembers: life.within((members) => room.setMembers(members)),
      onState: life.within((state) => room.setServer(state)),
    };
    this.#inForce = this.#version;
    const room = this.#createRoom(life, mesh, (isWanted) => {
      if (this.#isSucceeded(life) || isWanted !== relay.cutOff.has(this.id)) return;
      if (isWanted) relay.cutOff.delete(this.id);
      else relay.cutOff.add(this.id);
      if (isWanted) server.join(seat);
      else server.leave(seat, false);
    });
    const quorate = new Quorate();
    this.#page = { life, events, connections, mesh, room, quorate, seat };
    room.trace.look(this.shown);
    relay.cutOff.delete(this.id);
    // Join only after the node's disk is open, so that a tab that others have seen can always rejoin as the
    // same node.
    const enter = life.within(() => {
      quorate.attach(room);
      server.join(seat);
    });
    if (room.lab === null) life.soon(enter);
    else room.lab.opened(enter);
  }

  /** Closes the tab gracefully: `pagehide` fires and the page can send its final messages. */
  close(): void {
    const page = this.#open;
    page.events.dispatchEvent(new Event('pagehide'));
    // Let messages that are flushed at the end of the turn go out.
    this.#world.clock.run();
    this.#end(page, false);
    for (const connection of page.connections) connection.destroy();
  }

  /** Simulates a sudden loss of the tab's machine. Peers and the server are not notified. */
  kill(): void {
    const page = this.#open;
    this.#end(page, true);
    for (const connection of page.connections) connection.vanish();
  }

  /** Suspends all of the page's callbacks until `thaw` is called, as a browser does with a frozen tab. */
  freeze(): void {
    this.#open.life.freeze();
  }

  thaw(): void {
    this.#page?.life.thaw();
    const former = this.#former;
    if (former === null || former.life.isAwake) return;
    former.life.thaw();
    former.life.after(learnsWithinMs * this.#random(), () => {
      former.room.halt();
      this.#haltedAtMs = this.#world.clock.now();
    });
  }

  /**
   * Opens the room in a second page while the current page is frozen. Over plain HTTP the frozen page's lease
   * expires, and the new page takes over the node.
   */
  succeed(): void {
    if (!this.isFrozen) return;
    this.#endFormer();
    this.#former = this.#page;
    this.#page = null;
    this.#visibility.clear();
    this.open();
  }

  /**
   * Whether a superseded page still runs its node or has live connections after its shutdown grace period.
   */
  get isTwice(): boolean {
    if (this.#former === null || this.#world.clock.now() - this.#haltedAtMs < goneWithinMs) return false;
    const { room, connections } = this.#former;
    return room.lab?.alive === true || connections.some(({ isLive }) => isLive);
  }

  #isSucceeded(life: VirtualLife): boolean {
    return this.#former?.life === life;
  }

  #endFormer(): void {
    this.#former?.life.end();
    for (const connection of this.#former?.connections ?? []) connection.destroy();
    this.#former = null;
    this.#haltedAtMs = Number.POSITIVE_INFINITY;
  }

  /**
   * Simulates clearing the browser's storage while the tab is closed. The tab reopens as a new node without
   * any state.
   */
  clearStorage(): void {
    this.#world.disks.lose(this.id);
    this.#profiles += 1;
    this.#keys = virtualKeys(`${this.name}, profile ${this.#profiles}`);
    this.#id = nodeIdOf(this.#keys.publicKey);
    this.#version = null;
    this.#tabs = [];
    this.#secrets = noSecrets;
    this.#generation = 0;
    this.over = null;
  }

  /** Sets the offset of this machine's wall clock from the true time, in milliseconds. */
  setDate(aheadMs: number): void {
    this.#aheadMs = aheadMs;
    if (this.#page !== null) this.#page.life.aheadMs = aheadMs;
  }

  show(isHidden: boolean): void {
    this.isHidden = isHidden;
    for (const listener of [...this.#visibility]) listener();
  }

  #end({ life, seat }: OpenPage, isSilent: boolean): void {
    life.end();
    this.#world.relay.leave(this.id);
    this.#page = null;
    this.#visibility.clear();
    this.#world.server.leave(seat, isSilent);
  }

  /** Runs a callback after a short random delay, to simulate work on another browser thread. */
  #aMoment(life: VirtualLife, run: () => void): void {
    life.after(3 * this.#random(), run);
  }

  #random(): number {
    return nextFloat(this.#chance);
  }

  #createMesh(life: VirtualLife, page: EventTarget, connections: VirtualConnection[]): Mesh {
    const { code, network, relay } = this.#world;
    const { publicKey } = this.#keys;
    const signatures = virtualSignatures(life);
    const identity: IdentityPort = {
      room: code,
      publicKey,
      nodeIdOf,
      randomBytes: (length) => Uint8Array.from({ length }, () => nextInt(this.#chance, 0, 255)),
      sign: (bytes, done) => signatures.sign(this.#keys, bytes, done),
      verify: signatures.verify,
    };
    const port = relay.join(this.id);
    return createMesh({
      signal: {
        ...port,
        onSignal: (handler) => port.onSignal(life.within(handler)),
        onUndelivered: (handler) => port.onUndelivered?.(life.within(handler)),
      },
      identity,
      connect: (options, heard) => {
        const events = {
          onSignal: life.within((signal) => heard.onSignal(signal)),
          onReady: life.within(() => heard.onReady()),
          onMessage: life.within((channel, message) => heard.onMessage(channel, message)),
          onWritable: life.within((channel) => heard.onWritable(channel)),
          onIce: life.within((isReachable) => heard.onIce(isReachable)),
          onEnd: life.within((end) => heard.onEnd(end)),
        } satisfies ConnectionEvents;
        const connection = network.open(options.initiator, events, this.id);
        connections.push(connection);
        return connection;
      },
      scheduler: life,
      random: () => this.#random(),
      page,
    });
  }

  #createRoom(life: VirtualLife, mesh: Mesh, introduce: (isWanted: boolean) => void): Room {
    const { code, hostKey, fullMeshMax } = this.#world;
    const { publicKey } = this.#keys;
    const page = this.#createPage(life);
    return new Room({
      self: this.id,
      name: this.name,
      code,
      signer: this.isWatching
        ? null
        : {
            node: this.id,
            publicKey,
            sign: (bytes, done) => this.#aMoment(life, () => done(virtualSignature(publicKey, bytes))),
          },
      browser: 'Chrome/laptop',
      page,
      mesh,
      version: this.#version,
      tabs: this.#tabs,
      hostKey,
      createLab: this.isWatching ? null : (listener) => this.#createLab(life, listener),
      introduce,
      save: ({ version, tabs, lies, answers }, done) => {
        if (!this.#isSucceeded(life) && version !== this.#inForce) {
          this.#inForce = version;
          this.#world.onVersion?.(this, version);
        }
        // Never overwrite a newer version, which another page may have stored. The production storage behaves
        // the same way.
        if (this.#version !== null && compareVersions(this.#version, version) > 0)
          return life.soon(() => done(null));
        this.#version = version;
        this.#tabs = tabs;
        this.#secrets = { lies, answers };
        life.soon(() => done(null));
      },
      ...this.#secrets,
      fullMeshMax,
      onOver: (why) => {
        this.over = why;
        // Only a removed tab leaves, as in production. After the room ends, tabs stay connected to inform
        // tabs that return later.
        if (why === 'removed' && !this.isDefiant)
          life.soon(() => {
            this.room.leave();
            this.#world.server.leave(this.#open.seat, false);
          });
      },
    });
  }

  #createPage(life: VirtualLife): PagePort {
    const startedAtMs = life.dateMs() - life.now();
    return {
      scheduler: life,
      wallMs: () => startedAtMs + life.now(),
      random: () => this.#random(),
      isHidden: () => this.isHidden,
      onVisibility: (listener) => this.#visibility.add(life.within(listener)),
      verify: (key, bytes, signature, done) =>
        this.#aMoment(life, () => virtualSignatures(life).verify(key, bytes, signature, done)),
    };
  }

  #createLab(life: VirtualLife, listener: LabListener): Lab {
    const { code, disks, isFast } = this.#world;
    const encode = isFast === true ? encodeEventsHere : encodeEvents;
    return new Lab({
      self: this.id,
      room: code,
      keys: this.#keys,
      fence: { generation: this.#generation },
      returning: this.#generation > 1,
      listener,
      createWorker: (events) => startVirtualWorker(life, disks, events, encode),
      scheduler: life,
      random: () => this.#random(),
    });
  }
}
