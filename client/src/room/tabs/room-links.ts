import type { NodeId } from '@quorate/shared/core';
import type { Member } from '@quorate/shared/wire';
import { QuorateError } from '../../api/error.js';
import type { LinkInfo, Mesh, Scheduler } from '../../net/index.js';
import type { DoneCallback } from '../tools/done.js';
import { LinkRequestSet } from './link-request-set.js';
import type { RoomTopology } from './room-topology.js';
import { maxTabs } from './roster.js';
import { SpareLinkSelector } from './spare-links.js';

/**
 * In rooms with more than `fromTabs` tabs, a tab keeps only this many links to former neighbours. Neighbours change
 * so quickly while a large class joins that those links would otherwise pile up.
 */
const lingerLimit = { fromTabs: 20, links: 2 } as const;
/** How long to wait for an on-demand link to come up, in real ms. */
const linkTimeoutMs = 10_000;
/**
 * How long to wait for a tunnel (a connection forwarded through other tabs) to open, in real ms. It allows
 * time to fall back to a direct link if the tunnel fails.
 */
const tunnelTimeoutMs = 25_000;

/** The link problems caused by networks that isolate devices or block UDP. */
const unreachableProblems: ReadonlySet<LinkInfo['problem']> = new Set([
  'set-up-timeout',
  'ice-failed',
  'connection-error',
] as const);

export type RoomLinksDependencies = {
  readonly self: NodeId;
  readonly mesh: Pick<Mesh, 'want' | 'release' | 'links'>;
  readonly overlay: Pick<RoomTopology, 'neighbours' | 'isLarge'>;
  /**
   * Opens and releases connections that may be forwarded through other tabs (tunnels). `peers` has the tabs
   * to which a tunnel is open.
   */
  readonly tunnels: Pick<Mesh, 'want' | 'release'> & { readonly peers: ReadonlyMap<NodeId, unknown> };
  /** The tabs to which this tab has an open link. */
  readonly linked: ReadonlySet<NodeId>;
  /** Returns the links that a tab reports having. */
  readonly linksOf: (node: NodeId) => readonly NodeId[];
  /**
   * Returns whether a tab was removed. A removed tab never counts as present, whatever links or the server
   * report.
   */
  readonly isRemoved: (node: NodeId) => boolean;
  /**
   * Returns the tabs whose projector settings this tab follows. It needs a direct link to each, because
   * gossiped settings can be forged.
   */
  readonly projectorControllers: () => readonly NodeId[];
  readonly scheduler: Pick<Scheduler, 'now' | 'after' | 'soon'>;
};

/**
 * Tracks which tabs are present and decides which of them this tab connects to:
 *
 * - its gossip neighbours, plus extra peers if it has too few;
 * - the host and co-hosts, if it is one of them or a projector page;
 * - the servers of its run, if it is a server itself, is the host or a co-host, or is sending them requests.
 */
export class RoomLinks {
  readonly #context: RoomLinksDependencies;
  readonly #overlay: LinkRequestSet;
  readonly #spare: LinkRequestSet;
  readonly #spareLinks = new SpareLinkSelector();
  readonly #servers: LinkRequestSet;
  readonly #clientLinks: LinkRequestSet;
  /**
   * The room's tabs in the order in which they joined. The order comes from the signaling server, because the
   * tabs' clocks may be wrong.
   */
  #joinOrder: readonly NodeId[] = [];
  /** The tabs that the server currently lists. Empty while there is no connection to it. */
  #members: readonly Member[] = [];
  #present: ReadonlySet<NodeId> = new Set();
  /** The present tabs that are reachable over links. */
  #reachable: ReadonlySet<NodeId> = new Set();
  #runServers: readonly NodeId[] = [];
  #needsServerLinks = false;
  #isClient = false;
  /** Callbacks that are waiting for a link, by tab. */
  readonly #waiting = new Map<NodeId, Map<DoneCallback, { readonly allowsTunnel: boolean }>>();
  #uses = 0;
  #isUpdateScheduled = false;

  constructor(context: RoomLinksDependencies) {
    this.#context = context;
    this.#overlay = new LinkRequestSet(context.mesh, 'room');
    this.#spare = new LinkRequestSet(context.mesh, 'room/spare');
    this.#servers = new LinkRequestSet(context.mesh, 'node/servers');
    this.#clientLinks = new LinkRequestSet(context.tunnels, 'node/client');
  }

  /** Applies the member list received from the signaling server. */
  setMembers(members: readonly Member[]): void {
    this.#joinOrder = members.map((member) => member.nodeId);
    this.#members = members;
    this.update();
  }

  /** Discards the server's member list after the connection to it is lost. */
  serverLost(): void {
    this.#members = [];
    this.update();
  }

  /**
   * Sets the nodes that are servers in this tab's run, or an empty list if there is no run. `needsLinks` is true
   * if this tab needs a link to each of them, rather than a tunnel on demand.
   */
  setRunServers(servers: readonly NodeId[], needsLinks = servers.includes(this.#context.self)): void {
    this.#runServers = servers;
    this.#needsServerLinks = needsLinks;
    if (servers.length === 0) this.#isClient = false;
    this.update();
  }

  /** Connects to the run's servers until no run is active, because this tab is about to send them a request. */
  ensureServerLinks(): void {
    if (this.#isClient) return;
    this.#isClient = true;
    this.update();
  }

  /**
   * Returns whether a tab is present: it is linked to this tab, listed by the server, or linked to a present
   * tab.
   */
  isPresent(node: NodeId): boolean {
    return node === this.#context.self || this.#present.has(node);
  }

  /**
   * Returns whether a link or the server confirms that a tab is present, rather than only another tab's
   * report.
   */
  isConfirmed(node: NodeId): boolean {
    const { self, linked } = this.#context;
    return node === self || linked.has(node) || this.#members.some(({ nodeId }) => nodeId === node);
  }

  /**
   * The names of tabs that the signaling server lists but to which no connection could be made. They are
   * missing from the room's tab list, because their status records never arrived.
   */
  get unreachable(): readonly string[] {
    const { self, mesh } = this.#context;
    const links = mesh.links();
    return this.#members
      .filter(({ nodeId }) => nodeId !== self && !this.#reachable.has(nodeId))
      .filter(({ nodeId }) => unreachableProblems.has(links.get(nodeId)?.problem ?? null))
      .map(({ name }) => name);
  }

  /** The number of present tabs, including this one. */
  get tabCount(): number {
    // Reported links can be invented, and timers grow with this number.
    return Math.min(maxTabs, this.#present.size + 1);
  }

  /** True if the room is too large for a full mesh. */
  get isLargeRoom(): boolean {
    return this.#context.overlay.isLarge(this.tabCount);
  }

  /** True if some present tab has no link to this one. */
  get isPartial(): boolean {
    const { linked, self } = this.#context;
    for (const node of this.#present) if (node !== self && !linked.has(node)) return true;
    return false;
  }

  /** Sorts nodes by join order. Those that the server does not list come last, in their given order. */
  inOrderOfJoining(nodes: readonly NodeId[]): NodeId[] {
    const place = (node: NodeId): number => {
      const at = this.#joinOrder.indexOf(node);
      return at < 0 ? this.#joinOrder.length : at;
    };
    return [...nodes].sort((a, b) => place(a) - place(b));
  }

  /** Recomputes presence and link requests. Call it when a link or record changes, and periodically. */
  update(): void {
    const { self, overlay, linked, linksOf, scheduler } = this.#context;
    const joined = this.#reachableFrom(linked);
    this.#reachable = joined;
    const known = [...linked, ...this.#members.map(({ nodeId }) => nodeId)];
    this.#present = this.#reachableFrom(known, this.#isFullMesh() ? () => [] : linksOf);
    const isUp = (peer: NodeId): boolean => linked.has(peer);
    const countOf = (node: NodeId): number => linksOf(node).length;
    const now = scheduler.now();
    const servers = new Set(this.#runServers.filter((node) => node !== self && this.#present.has(node)));
    const none: ReadonlySet<NodeId> = new Set();
    const maxLingering = this.tabCount > lingerLimit.fromTabs ? lingerLimit.links : undefined;
    const controllers = this.#context.projectorControllers().filter((node) => this.#present.has(node));
    const neighbours = new Set([...overlay.neighbours(this.#present, joined), ...controllers]);
    this.#overlay.set(neighbours, isUp, now, maxLingering);
    this.#spare.set(
      this.#spareLinks.choose({ present: this.#present, linked, countOf, nowMs: now }),
      isUp,
      now,
    );
    this.#servers.set(this.#needsServerLinks ? servers : none, isUp, now);
    this.#clientLinks.set(this.#isClient && !this.#needsServerLinks ? servers : none, isUp, now);
  }

  /** Schedules one call to `update`, so that several changes in a row are batched. */
  updateSoon(): void {
    if (this.#isUpdateScheduled) return;
    this.#isUpdateScheduled = true;
    this.#context.scheduler.soon(() => {
      this.#isUpdateScheduled = false;
      this.update();
    });
  }

  /**
   * Calls `use` once there is a link to `node`, and holds the link until `use` completes. Calls `done` with
   * its result, or with `unreachable`. If `allowsTunnel` is set, a tunnel can take the place of the link.
   */
  withLink(
    node: NodeId,
    use: (answered: DoneCallback) => void,
    done: DoneCallback,
    allowsTunnel = false,
  ): void {
    const { tunnels, linked } = this.#context;
    const mesh = allowsTunnel ? tunnels : this.#context.mesh;
    this.#uses += 1;
    // Use a unique owner, so that the first command to finish does not release a link that others still need.
    const owner = `command/${this.#uses}`;
    mesh.want(node, owner);
    const answered: DoneCallback = (error) => {
      mesh.release(node, owner);
      done(error);
    };
    if (linked.has(node) || (allowsTunnel && tunnels.peers.has(node))) use(answered);
    else this.#whenLinked(node, allowsTunnel, (error) => (error === null ? use(answered) : answered(error)));
  }

  /** Runs the callbacks that were waiting for the link or tunnel to `peer`. */
  linkUp(peer: NodeId): void {
    for (const [go, { allowsTunnel }] of [...(this.#waiting.get(peer) ?? [])])
      if (allowsTunnel || this.#context.linked.has(peer)) go(null);
  }

  #whenLinked(node: NodeId, allowsTunnel: boolean, done: DoneCallback): void {
    const waiting = this.#waiting.get(node) ?? new Map<DoneCallback, { readonly allowsTunnel: boolean }>();
    this.#waiting.set(node, waiting);
    const go: DoneCallback = (error) => {
      cancel();
      waiting.delete(go);
      if (waiting.size === 0) this.#waiting.delete(node);
      done(error);
    };
    waiting.set(go, { allowsTunnel });
    const timeoutMs = allowsTunnel && this.isLargeRoom ? tunnelTimeoutMs : linkTimeoutMs;
    const cancel = this.#context.scheduler.after(timeoutMs, () =>
      go(new QuorateError('unreachable', `Could not link to ${node}. If its tab is closed, open it again.`)),
    );
  }

  /**
   * Returns true if this tab is connected to every tab that the signaling server lists. Returns false if that
   * list is less than half as long as this tab's list of connections, because the list is then too incomplete
   * to trust.
   */
  #isFullMesh(): boolean {
    const { self, linked, isRemoved } = this.#context;
    const listed = this.#members.filter(({ nodeId }) => nodeId !== self && !isRemoved(nodeId));
    return listed.length * 2 >= Math.max(1, linked.size) && listed.every(({ nodeId }) => linked.has(nodeId));
  }

  /** Returns these nodes and all nodes reachable from them, according to the links that tabs report. */
  #reachableFrom(nodes: Iterable<NodeId>, linksOf = this.#context.linksOf): ReadonlySet<NodeId> {
    const { self, isRemoved } = this.#context;
    const present = new Set<NodeId>([...nodes].filter((node) => !isRemoved(node)));
    for (const node of present) {
      // Skip this tab's own record, which is older than its actual links.
      if (node !== self)
        for (const next of linksOf(node)) if (!present.has(next) && !isRemoved(next)) present.add(next);
    }
    present.delete(self);
    return present;
  }
}
