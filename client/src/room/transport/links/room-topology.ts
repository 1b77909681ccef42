import { compareIds, type NodeId } from '@quorate/protocols/core';
import { maxFullMeshSize, minLinksPerTab, type TabServices } from '../../members/index.js';
import { hashText } from '../../state/index.js';
import type { RoomGossipOverlay } from '../control-plane/room-overlay.js';

/**
 * A room switches from gossip back to a full mesh only when it shrinks to this fraction of the maximum mesh
 * size. This avoids switching repeatedly near the limit.
 */
const fullMeshHysteresis = 3 / 4;
/** How long a requested link may take to open, in real ms. */
export const linkTimeoutMs = 10_000;
/** A tab with too few links waits for the requested ones before it opens extra ones, and longer in a larger room. */
const extraLinkGraceMsPerTab = 1_000;
/** How long a tab must have enough other links before it releases its extra ones, in real ms. */
const releaseExtraLinksAfterMs = 30_000;

/** The part of the HyParView overlay that determines which links a tab needs. */
type GossipOverlayView = Pick<RoomGossipOverlay, 'requestedPeers' | 'isAlone' | 'lookFor' | 'invite'>;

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

/**
 * Chooses extra links for a tab that has too few. HyParView rejects neighbour requests when a view is full,
 * which in a small room can leave a tab with a single neighbour.
 */
export class ExtraLinkSelector {
  #held: ReadonlySet<NodeId> = new Set();
  #shortSinceMs: number | null = null;
  #enoughSinceMs: number | null = null;

  /** Returns the tabs to link to in addition to the overlay's neighbours. */
  choose({ reachability, roster, scheduler }: TabServices): ReadonlySet<NodeId> {
    const [{ present, peers: linked }, nowMs] = [reachability, scheduler.now()];
    const countOf = (node: NodeId): number => roster.linksOf(node).length;
    const waitMs = Math.max(linkTimeoutMs, extraLinkGraceMsPerTab * present.size);
    const isEnough = linked.size >= Math.min(minLinksPerTab, present.size);
    this.#held = new Set([...this.#held].filter((node) => present.has(node)));
    const others = [...linked].filter((node) => !this.#held.has(node));
    if (isEnough) this.#shortSinceMs = null;
    else this.#shortSinceMs ??= nowMs;
    // The links of refused neighbour requests linger for a while, and must not displace the extra ones.
    this.#enoughSinceMs = others.length >= minLinksPerTab ? (this.#enoughSinceMs ?? nowMs) : null;
    // Keep an extra link if the other end would have too few links without it.
    if (this.#enoughSinceMs !== null && nowMs - this.#enoughSinceMs >= releaseExtraLinksAfterMs)
      this.#held = new Set([...this.#held].filter((node) => countOf(node) <= minLinksPerTab));
    else if (this.#shortSinceMs !== null && nowMs - this.#shortSinceMs >= waitMs) {
      this.#shortSinceMs = nowMs;
      // Replace the extra links that are not up, preferring tabs that have few links themselves.
      const candidates = [...present]
        .filter((node) => !linked.has(node) && !this.#held.has(node))
        .sort((a, b) => countOf(a) - countOf(b));
      const kept = [...this.#held].filter((node) => linked.has(node));
      this.#held = new Set([...kept, ...candidates.slice(0, minLinksPerTab - linked.size)]);
    }
    return this.#held;
  }
}
