import type { NodeId } from '@quorate/shared/core';
import type { Member } from '@quorate/shared/wire';
import type { RoomInfo } from '../../api/types.js';
import type { LinkInfo, Mesh } from '../../net/index.js';
import type { RoomDocumentReplica } from '../document/document-replica.js';
import { maxFullMeshSize } from './link-limits.js';
import { maxTabs, type Roster } from './roster.js';

/** The link problems caused by networks that isolate devices or block UDP. */
const unreachableProblems: ReadonlySet<LinkInfo['problem']> = new Set([
  'set-up-timeout',
  'ice-failed',
  'connection-error',
] as const);

export type ReachabilityDependencies = {
  readonly self: NodeId;
  readonly maxFullMeshSize?: number | undefined;
  readonly mesh: Pick<Mesh, 'links'>;
  readonly document: Pick<RoomDocumentReplica, 'isRemoved'>;
  readonly roster: Pick<Roster, 'get' | 'linksOf'>;
};

/**
 * Tracks which tabs are present, from this tab's links, the signaling server's list and the links that other
 * tabs report. A removed tab is never present. Changes take effect at the next `update`.
 */
export class Reachability {
  /** The tabs to which this tab has an open link. `ControlPlane` maintains the set. */
  readonly peers = new Set<NodeId>();
  /** The state of this tab's connection to the signaling server. */
  server: RoomInfo['server'] = 'online';
  readonly #context: ReachabilityDependencies;
  /**
   * The room's tabs in the order in which they joined. The order comes from the signaling server, because the
   * tabs' clocks may be wrong.
   */
  #joinOrder: readonly NodeId[] = [];
  /** The tabs that the server currently lists. Empty while there is no connection to it. */
  #members: readonly Member[] = [];
  /** The present tabs other than this one. */
  present: ReadonlySet<NodeId> = new Set();
  /** The present tabs that are reachable over links. */
  reachable: ReadonlySet<NodeId> = new Set();

  constructor(context: ReachabilityDependencies) {
    this.#context = context;
  }

  /** Stores the member list received from the signaling server. */
  setMembers(members: readonly Member[]): void {
    this.#joinOrder = members.map((member) => member.nodeId);
    this.#members = members;
  }

  /** Discards the server's member list after the connection to it is lost. */
  serverLost(): void {
    this.#members = [];
  }

  /** Recomputes which tabs are present. `RoomLinks.update` calls it. */
  update(): void {
    this.reachable = this.#reachableFrom(this.peers);
    const known = [...this.peers, ...this.#members.map(({ nodeId }) => nodeId)];
    this.present = this.#reachableFrom(known, !this.#isFullMesh());
  }

  /** Returns true if the id belongs to a connected or listed tab. Unknown ids in gossip may be forged. */
  isKnown(node: NodeId): boolean {
    return this.peers.has(node) || this.#context.roster.get(node) !== undefined;
  }

  /**
   * Returns whether a tab is present: it is linked to this tab, listed by the server, or linked to a present
   * tab.
   */
  isPresent(node: NodeId): boolean {
    return node === this.#context.self || this.present.has(node);
  }

  /**
   * Returns whether a link or the server confirms that a tab is present, rather than only another tab's
   * report.
   */
  isConfirmed(node: NodeId): boolean {
    return (
      node === this.#context.self ||
      this.peers.has(node) ||
      this.#members.some(({ nodeId }) => nodeId === node)
    );
  }

  /**
   * The names of tabs that the signaling server lists but to which no connection could be made. They are
   * missing from the room's tab list, because their status records never arrived.
   */
  get unreachable(): readonly string[] {
    const { self, mesh } = this.#context;
    const links = mesh.links();
    return this.#members
      .filter(({ nodeId }) => nodeId !== self && !this.reachable.has(nodeId))
      .filter(({ nodeId }) => unreachableProblems.has(links.get(nodeId)?.problem ?? null))
      .map(({ name }) => name);
  }

  /** The number of present tabs, including this one. */
  get tabCount(): number {
    // Reported links can be invented, and timers grow with this number.
    return Math.min(maxTabs, this.present.size + 1);
  }

  /** True if the room is too large for a full mesh. */
  get isLargeRoom(): boolean {
    return this.tabCount > (this.#context.maxFullMeshSize ?? maxFullMeshSize);
  }

  /** True if some present tab has no link to this one. */
  get isPartial(): boolean {
    for (const node of this.present) if (!this.peers.has(node)) return true;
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

  /**
   * Returns true if this tab is connected to every tab that the signaling server lists. Returns false if that
   * list is less than half as long as this tab's list of connections, because the list is then too incomplete
   * to trust.
   */
  #isFullMesh(): boolean {
    const { self, document } = this.#context;
    const listed = this.#members.filter(({ nodeId }) => nodeId !== self && !document.isRemoved(nodeId));
    return (
      listed.length * 2 >= Math.max(1, this.peers.size) &&
      listed.every(({ nodeId }) => this.peers.has(nodeId))
    );
  }

  /** Returns these nodes and, if `usesReports` is set, all nodes that reported links lead to from them. */
  #reachableFrom(nodes: Iterable<NodeId>, usesReports = true): ReadonlySet<NodeId> {
    const { self, document, roster } = this.#context;
    const present = new Set<NodeId>([...nodes].filter((node) => !document.isRemoved(node)));
    for (const node of present) {
      // Skip this tab's own record, which is older than its actual links.
      if (usesReports && node !== self)
        for (const next of roster.linksOf(node))
          if (!present.has(next) && !document.isRemoved(next)) present.add(next);
    }
    present.delete(self);
    return present;
  }
}
