import { compareIds, type NodeId } from '@quorate/shared/core';
import type { LazyOverlay } from '../control-plane/lazy-overlay.js';
import { hashText } from '../hash-text.js';
import { maxFullMeshSize } from '../tabs/link-limits.js';

/**
 * A room switches from gossip back to a full mesh only when it shrinks to this fraction of the maximum mesh
 * size. This avoids switching repeatedly near the limit.
 */
const fullMeshHysteresis = 3 / 4;

/** The part of the HyParView overlay that determines which links a tab needs. */
type GossipOverlayView = Pick<LazyOverlay, 'requestedPeers' | 'isAlone' | 'lookFor' | 'invite'>;

/**
 * Chooses which tabs this tab connects to, so that broadcasts reach the whole room. A small room is a full
 * mesh, and a larger one follows the gossip overlay. A tab without gossip neighbours connects to two
 * bootstrap peers: the tabs next to it in a ring of all tabs.
 */
export class RoomTopology {
  readonly #self: NodeId;
  readonly #seed: string;
  readonly #overlay: GossipOverlayView;
  readonly #maxFullSize: number;
  #isFull = true;
  /** The unreachable bootstrap peers that the gossip overlay has already been asked to search for. */
  #searchedContacts: ReadonlySet<NodeId> = new Set();

  constructor(self: NodeId, seed: string, overlay: GossipOverlayView, maxFullSize = maxFullMeshSize) {
    this.#maxFullSize = maxFullSize;
    this.#self = self;
    this.#seed = seed;
    this.#overlay = overlay;
  }

  /**
   * Returns the tabs that this tab should link to. `present` may or may not include this tab, and `joined`
   * lists the tabs that are reachable over links.
   */
  neighbours(present: Iterable<NodeId>, joined: ReadonlySet<NodeId>): ReadonlySet<NodeId> {
    const tabs = new Set(present).add(this.#self);
    this.#isFull = tabs.size <= this.#maxFullSize * (this.#isFull ? 1 : fullMeshHysteresis);
    const chosen = new Set(this.#isFull ? tabs : this.#overlay.requestedPeers);
    // Finding the contacts sorts the whole room, so skip it when there is nothing to search for.
    const isConnected =
      !this.#overlay.isAlone && [...tabs].every((tab) => tab === this.#self || joined.has(tab));
    const contacts = this.#isFull || isConnected ? [] : this.#contacts([...tabs]);
    if (this.#overlay.isAlone) for (const contact of contacts) chosen.add(contact);
    else this.#lookFor(contacts.filter((contact) => !joined.has(contact)));
    chosen.delete(this.#self);
    return chosen;
  }

  /** Joins the separate overlays of the groups into one. Each tab takes its successor in the ring as a neighbour. */
  reunite(present: Iterable<NodeId>): void {
    const [successor = this.#self] = this.#contacts([...new Set(present).add(this.#self)]);
    if (successor !== this.#self) this.#overlay.invite(successor);
  }

  /**
   * Asks the gossip overlay to search for bootstrap peers that this tab cannot reach. If the overlay has
   * split in two, this reconnects the parts.
   */
  #lookFor(unreachable: readonly NodeId[]): void {
    const before = this.#searchedContacts;
    this.#searchedContacts = new Set(unreachable);
    for (const contact of unreachable) if (!before.has(contact)) this.#overlay.lookFor(contact);
  }

  #contacts(tabs: readonly NodeId[]): NodeId[] {
    const order = shuffleBySeed(tabs, this.#seed);
    const at = order.indexOf(this.#self);
    return [1, order.length - 1].flatMap((step) => order[(at + step) % order.length] ?? []);
  }
}

function shuffleBySeed(tabs: readonly NodeId[], seed: string): NodeId[] {
  const places = tabs.map((id) => ({ id, place: hashText(`${seed}/${id}`) }));
  places.sort((a, b) => a.place - b.place || compareIds(a.id, b.id));
  return places.map(({ id }) => id);
}
