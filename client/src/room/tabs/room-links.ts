import type { NodeId } from '@quorate/shared/core';
import type { Member } from '@quorate/shared/wire';
import { QuorateError } from '../../api/error.js';
import type { LinkInfo, Mesh, Scheduler } from '../../mesh/index.js';
import type { Done } from '../tools/done.js';
import type { OverlayOrMesh } from './overlay-links.js';
import { SpareLinks } from './spare-links.js';
import { Wishes } from './wishes.js';

/** A tab that has asked the run's servers for something keeps its links to them for so long. Real ms. */
const askingMs = 60_000;
/** A link that is needed at once and is not up by then will not be. Real ms. */
const reachWithinMs = 10_000;

/** What comes of networks that keep devices apart, or block UDP. */
const noWay: ReadonlySet<LinkInfo['problem']> = new Set([
  'set-up-timeout',
  'ice-failed',
  'connection-error',
] as const);

export type RoomLinksContext = {
  readonly self: NodeId;
  readonly mesh: Pick<Mesh, 'want' | 'release' | 'links'>;
  readonly overlay: Pick<OverlayOrMesh, 'neighbours'>;
  /** Tabs to which this one has an open link. */
  readonly linked: ReadonlySet<NodeId>;
  /** The links that a tab says it has. */
  readonly linksOf: (node: NodeId) => readonly NodeId[];
  /** A tab that was removed from the room is not here, whatever links and server say. */
  readonly isRemoved: (node: NodeId) => boolean;
  readonly scheduler: Pick<Scheduler, 'now' | 'after'>;
};

/**
 * The tabs that are here, and the links that this one wishes for: to its neighbours in the overlay, so that news reaches everybody;
 * to spare ones where it has few; to the other servers of its run; and to the run's servers, while it asks them for something.
 */
export class RoomLinks {
  readonly #context: RoomLinksContext;
  readonly #overlay: Wishes;
  readonly #spare: Wishes;
  readonly #spareLinks = new SpareLinks();
  readonly #servers: Wishes;
  readonly #asked: Wishes;
  /** The room's tabs in the order of joining as the server tells it: their own clocks may be off by hours. */
  #seats: readonly NodeId[] = [];
  /** Tabs that the server lists now: none while there is no connection to it. */
  #members: readonly Member[] = [];
  #here: ReadonlySet<NodeId> = new Set();
  /** Those of them to whom links lead. */
  #reached: ReadonlySet<NodeId> = new Set();
  #runServers: readonly NodeId[] = [];
  #hasServer = false;
  #askingUntilMs = Number.NEGATIVE_INFINITY;
  /** Callbacks that wait for a link, by tab. */
  readonly #waiting = new Map<NodeId, Set<Done>>();
  #uses = 0;

  constructor(context: RoomLinksContext) {
    this.#context = context;
    this.#overlay = new Wishes(context.mesh, 'room');
    this.#spare = new Wishes(context.mesh, 'room/spare');
    this.#servers = new Wishes(context.mesh, 'lab/servers');
    this.#asked = new Wishes(context.mesh, 'lab/client');
  }

  /** The server has told who is here. */
  setMembers(members: readonly Member[]): void {
    this.#seats = members.map((member) => member.nodeId);
    this.#members = members;
    this.update();
  }

  /** There is no connection to the server: what it said of who is here holds no more. */
  serverLost(): void {
    this.#members = [];
    this.update();
  }

  /** The servers of this tab's run, empty without a run; and whether this tab has one, be it as an observer. */
  setRunServers(servers: readonly NodeId[], hasOne = servers.includes(this.#context.self)): void {
    this.#runServers = servers;
    this.#hasServer = hasOne;
    this.update();
  }

  /** This tab is about to ask the run's servers for something: it needs links to them for a while. */
  askServers(): void {
    const now = this.#context.scheduler.now();
    const isAsking = now < this.#askingUntilMs;
    this.#askingUntilMs = now + askingMs;
    if (!isAsking) this.update();
  }

  /** Whether a tab is there, as far as this one knows: linked, seen by the server, or linked to one that is there. */
  isHere(node: NodeId): boolean {
    return node === this.#context.self || this.#here.has(node);
  }

  /** Whether a link or the server confirms that a tab is there, rather than another tab's report alone. */
  isConfirmed(node: NodeId): boolean {
    const { self, linked } = this.#context;
    return node === self || linked.has(node) || this.#members.some(({ nodeId }) => nodeId === node);
  }

  /** The names of those whom the server lists, and to whom the network gave no way: they are in no list of tabs, since nobody has heard them. */
  get unreached(): readonly string[] {
    const { self, mesh } = this.#context;
    const links = mesh.links();
    return this.#members
      .filter(({ nodeId }) => nodeId !== self && !this.#reached.has(nodeId))
      .filter(({ nodeId }) => noWay.has(links.get(nodeId)?.problem ?? null))
      .map(({ name }) => name);
  }

  /** How many tabs are there, this one included. */
  get tabCount(): number {
    return this.#here.size + 1;
  }

  /** Some tab is there to which this one has no link. */
  get isPartial(): boolean {
    const { linked, self } = this.#context;
    return [...this.#here].some((node) => node !== self && !linked.has(node));
  }

  /** These nodes in the order of joining; those that the server does not list come last, as they are. */
  inOrderOfJoining(nodes: readonly NodeId[]): NodeId[] {
    const place = (node: NodeId): number => {
      const at = this.#seats.indexOf(node);
      return at < 0 ? this.#seats.length : at;
    };
    return [...nodes].sort((a, b) => place(a) - place(b));
  }

  /** Looks at what there is anew: called when a link or somebody's record is another, and now and then. */
  update(): void {
    const { self, overlay, linked, linksOf, scheduler } = this.#context;
    const joined = this.#joinedTo(linked);
    this.#reached = joined;
    const known = [...linked, ...this.#members.map(({ nodeId }) => nodeId)];
    this.#here = this.#joinedTo(known, this.#isFullMesh() ? () => [] : linksOf);
    const isUp = (peer: NodeId): boolean => linked.has(peer);
    const countOf = (node: NodeId): number => linksOf(node).length;
    const now = scheduler.now();
    const servers = new Set(this.#runServers.filter((node) => node !== self && this.#here.has(node)));
    const none: ReadonlySet<NodeId> = new Set();
    this.#overlay.set(overlay.neighbours(this.#here, joined), isUp, now);
    this.#spare.set(this.#spareLinks.choose({ here: this.#here, linked, countOf, nowMs: now }), isUp, now);
    this.#servers.set(this.#hasServer ? servers : none, isUp, now);
    this.#asked.set(now < this.#askingUntilMs ? servers : none, isUp, now);
  }

  /**
   * Calls `use` once there is a link to `node`, and keeps the link until that has answered; answers with what it says, or with
   * `unreachable`.
   */
  withLink(node: NodeId, use: (answered: Done) => void, done: Done): void {
    const { mesh, linked } = this.#context;
    this.#uses += 1;
    // A name of its own: whoever is done first must not let go of the link under the others.
    const owner = `order/${this.#uses}`;
    mesh.want(node, owner);
    const answered: Done = (error) => {
      mesh.release(node, owner);
      done(error);
    };
    if (linked.has(node)) use(answered);
    else this.#whenLinked(node, (error) => (error === null ? use(answered) : answered(error)));
  }

  /** The link to `peer` is up. */
  linkUp(peer: NodeId): void {
    const waiting = this.#waiting.get(peer);
    this.#waiting.delete(peer);
    for (const go of waiting ?? []) go(null);
  }

  #whenLinked(node: NodeId, done: Done): void {
    const waiting = this.#waiting.get(node) ?? new Set();
    this.#waiting.set(node, waiting);
    const go: Done = (error) => {
      cancel();
      waiting.delete(go);
      if (waiting.size === 0) this.#waiting.delete(node);
      done(error);
    };
    waiting.add(go);
    const cancel = this.#context.scheduler.after(reachWithinMs, () =>
      go(new QuorateError('unreachable', `No link to ${node} came up: is the tab closed? Open it again.`)),
    );
  }

  /**
   * Whether the server confirms that this tab is linked to the whole room. The links that other tabs report are then ignored, since
   * they can be invented. The server's list counts only if half of the linked tabs are on it: the room may have lost the server.
   */
  #isFullMesh(): boolean {
    const { self, linked, isRemoved } = this.#context;
    const listed = this.#members.filter(({ nodeId }) => nodeId !== self && !isRemoved(nodeId));
    return listed.length * 2 >= Math.max(1, linked.size) && listed.every(({ nodeId }) => linked.has(nodeId));
  }

  /** These, and everybody to whom links lead from them, as their ends tell. */
  #joinedTo(nodes: Iterable<NodeId>, linksOf = this.#context.linksOf): ReadonlySet<NodeId> {
    const { self, isRemoved } = this.#context;
    const here = new Set<NodeId>([...nodes].filter((node) => !isRemoved(node)));
    for (const node of here) {
      // This tab sees its own links. Its record of them is older.
      if (node !== self)
        for (const next of linksOf(node)) if (!here.has(next) && !isRemoved(next)) here.add(next);
    }
    here.delete(self);
    return here;
  }
}
