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
/** Within so long a page that wakes up finds out that another has become its node: its lease is renewed as often. */
const learnsWithinMs = 2_000;
/** Its goodbyes may take a moment. */
const goneWithinMs = 5_000;

/** Everything that all tabs of a class share. */
export type VirtualWorld = {
  readonly code: string;
  readonly seed: number;
  readonly clock: VirtualClock;
  readonly network: VirtualNetwork;
  readonly relay: VirtualRelay;
  readonly server: VirtualServer;
  readonly disks: VirtualDisks;
  /** The beginning of the host's id, as the link has it. */
  readonly hostKey: string | null;
  /** Up to so many tabs each is linked to all; undefined: as live rooms do. */
  readonly fullMeshMax?: number | undefined;
  /** Nobody measures what travels: it need not be short. */
  readonly isFast?: boolean | undefined;
  /** A version of the room document has come into force at a tab. */
  readonly onVersion?: ((tab: VirtualTab, version: RoomVersion) => void) | undefined;
};

/** A tab's page while it is open. */
type OpenPage = {
  readonly life: VirtualLife;
  readonly events: EventTarget;
  readonly connections: readonly VirtualConnection[];
  readonly mesh: Mesh;
  readonly room: Room;
  readonly quorate: Quorate;
  readonly seat: VirtualSeat;
};

/** A tab of a virtual class. Its identity, its disk and what it kept of the room outlive its pages, as in a browser's profile. */
export class VirtualTab {
  readonly name: string;
  /** It is no node: it only watches. */
  readonly isWatching: boolean;
  /** Why the room is over for this tab; null while it is not. */
  over: 'ended' | 'removed' | null = null;
  isHidden = false;
  /** Whose traces its screen shows. */
  shown: Parameters<Room['trace']['look']>[0] = 'nothing';
  /** Its page goes on once it was removed, as no honest page does. */
  isDefiant = false;
  readonly #world: VirtualWorld;
  #keys: StoredKeys;
  #id: NodeId;
  readonly #chance: RandomState;
  readonly #visibility = new Set<() => void>();
  /** The newest version on its disk. */
  #version: RoomVersion | null = null;
  #inForce: RoomVersion | null = null;
  #tabs: readonly TabRecord[] = [];
  #secrets: Pick<ToKeep, 'lies' | 'answers'> = noSecrets;
  #generation = 0;
  #profiles = 1;
  #aheadMs = 0;
  #page: OpenPage | null = null;
  /** A page that was this node before and does not know yet that another has become it. */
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

  /** The version of the room document that is in force at this tab's page, or that it keeps while it is closed. */
  get version(): RoomVersion | null {
    return this.#page === null ? this.#version : this.#inForce;
  }

  get room(): Room {
    return this.#open.room;
  }

  /** `window.quorate` of this tab. */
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

  /** The first tab of a class opens the room. */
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

  /** Opens the tab, or opens it again: then it is the same node, with what it had kept. Without its disk it is a new one. */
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
    // A tab that has been seen in the room must be able to come back.
    const enter = life.within(() => {
      quorate.attach(room);
      server.join(seat);
    });
    if (room.lab === null) life.soon(enter);
    else room.lab.opened(enter);
  }

  /** The tab is closed: it can still say goodbye. */
  close(): void {
    const page = this.#open;
    page.events.dispatchEvent(new Event('pagehide'));
    // Messages at the end of the turn still go out.
    this.#world.clock.run();
    this.#end(page, false);
    for (const connection of page.connections) connection.destroy();
  }

  /** The tab's machine is gone, without a word. */
  kill(): void {
    const page = this.#open;
    this.#end(page, true);
    for (const connection of page.connections) connection.vanish();
  }

  /** The browser lets nothing of the page run until `thaw`. */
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

  /** The room is opened once more while this page sleeps. On plain http its lease runs out, and the new page is this node from then on. */
  succeed(): void {
    if (!this.isFrozen) return;
    this.#endFormer();
    this.#former = this.#page;
    this.#page = null;
    this.#visibility.clear();
    this.open();
  }

  /** Whether a page that has learned that another is this node now goes on all the same. */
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

  /** Somebody clears the browser's storage while the tab is closed: it comes back as a new node that knows nothing. */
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

  /** By how much this machine's date is wrong from now on, in ms. */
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

  /** Work on the browser's other threads takes a while, each time another one. */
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
        // As the live page's storage does: it may be another page's by now.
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
        // As the live page does: who has ended the room stays, to tell those that come back later.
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
