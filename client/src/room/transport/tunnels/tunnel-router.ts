import { evictOldest, KeyedTokenBuckets, type NodeId } from '@quorate/protocols/core';
import { isWorkingLinkState } from '../../../api/availability.js';
import { findRoute, maxTabs } from '../../members/index.js';
import type { RoomServices } from '../control-plane/control-plane.js';
import { type ControlMessage, maxRouteLength } from '../control-plane/messages.js';

/** Returns a share of the rate limits that allow a full room to open all its tunnels at once. */
const scaleLimits = (share: number) => ({
  burst: share * 8_000,
  perSecond: share * 4_000,
  bytesBurst: share * 8 * 1024 * 1024,
  bytesPerSecond: share * 2 * 1024 * 1024,
});

type RoutedPacket = Extract<ControlMessage, { type: 'tunnel' }>;

/**
 * Carries packets between unlinked tabs by source routing, as in DSR (RFC 4728). Each packet lists its whole
 * route, so forwarders keep no state. Any packet may be lost.
 */
export class TunnelRouter {
  /**
   * Called for a packet that is addressed to this tab. Any tab can claim to be `from`, so replies take the
   * packet's route only after `onAuthentic` is called.
   */
  onPacket: ((from: NodeId, packet: Uint8Array, onAuthentic: () => void) => void) | null = null;
  readonly #context: RoomServices;
  /** Limits the packets received from each neighbour. */
  readonly #budgets = new KeyedTokenBuckets(scaleLimits(1));
  /** Limits the packets forwarded to each neighbour, so that a flood stays below what that neighbour accepts. */
  readonly #forwardingBudgets = new KeyedTokenBuckets(scaleLimits(1 / 2));
  /** Limits the part of such a budget that the packets from one neighbour may use. */
  readonly #shares = new KeyedTokenBuckets(scaleLimits(1 / 4));
  /** The current route to each peer, which starts with this tab. */
  readonly #routes = new Map<NodeId, NodeId[]>();
  /**
   * For each destination, the intermediate tabs of the routes that have failed. New routes try to avoid them.
   */
  readonly #suspects = new Map<NodeId, ReadonlySet<NodeId>>();
  /** The cached result of `#listNeighbours`, or null if a link has changed since. */
  #neighbours: ReadonlySet<NodeId> | null = null;

  constructor(context: RoomServices) {
    this.#context = context;
    context.mesh.on({
      onChange: () => {
        this.#neighbours = null;
      },
    });
  }

  send(to: NodeId, packet: Uint8Array<ArrayBuffer>): void {
    if (!this.#context.reachability.isPresent(to)) return;
    const known = this.#routes.get(to);
    const route = known !== undefined && this.#canSendTo(known[1]) ? known : this.#chooseRoute(to);
    if (route === null) return;
    this.#setRoute(to, route);
    this.#forward(route, packet);
  }

  /** Makes the next packet to a peer avoid the forwarders of the current route. */
  reroute(to: NodeId): void {
    const { reachability } = this.#context;
    const forwarders =
      this.#routes
        .get(to)
        ?.slice(1, -1)
        .filter((node) => reachability.isPresent(node)) ?? [];
    this.#routes.delete(to);
    this.#suspects.set(to, new Set([...(this.#suspects.get(to) ?? []), ...forwarders].slice(-maxTabs)));
    evictOldest(this.#suspects, maxTabs);
  }

  /** Delivers or forwards a packet from a neighbour. */
  receive(from: NodeId, { route, packet }: RoutedPacket): void {
    const { self, scheduler, controlPlane, reachability } = this.#context;
    const refuse = (code: string, message: string): void =>
      controlPlane.refuse(from, { plane: 'control', code, message });
    const [source, destination, at] = [route[0], route.at(-1), route.indexOf(self)];
    if (source === undefined || destination === undefined || route[at - 1] !== from)
      return refuse('malformed', 'the route does not include this link');
    if (!this.#budgets.tryConsume(from, scheduler.now(), packet.length))
      return refuse('too-often', 'too many tunnel packets from one tab');
    if (destination === self) {
      if (reachability.isPresent(source))
        this.onPacket?.(source, packet, () => this.#setRoute(source, route.toReversed()));
      return;
    }
    // A room that was large until recently is still partly linked.
    if (!reachability.isLargeRoom && !reachability.isPartial) return;
    // The source's copy of the links is a few seconds old, and does not show which tabs are asleep.
    const repaired = this.#canSendTo(route[at + 1])
      ? route
      : this.#extend(route.slice(0, at + 1), destination);
    const next = repaired?.[at + 1];
    if (repaired === null || next === undefined) return;
    if (!this.#shares.tryConsume(`${from} ${next}`, scheduler.now(), packet.length)) return;
    if (this.#forwardingBudgets.tryConsume(next, scheduler.now(), packet.length))
      this.#forward(repaired, packet);
  }

  #chooseRoute(to: NodeId): NodeId[] | null {
    const start = [this.#context.self];
    const route = this.#extend(start, to, this.#suspects.get(to));
    return route === null && this.#suspects.delete(to) ? this.#extend(start, to) : route;
  }

  /**
   * Extends the partial route `start`, which ends at this tab, to the destination. Returns null if there is
   * no path.
   */
  #extend(start: readonly NodeId[], to: NodeId, suspects: Iterable<NodeId> = []): NodeId[] | null {
    const { roster, document } = this.#context;
    const linksOf = (node: NodeId): NodeId[] => roster.linksOf(node).filter((id) => !document.isRemoved(id));
    const rest = findRoute(to, this.#listNeighbours(), linksOf, new Set([...start, ...suspects]));
    return rest === null || start.length + rest.length > maxRouteLength ? null : [...start, ...rest];
  }

  /** Returns the linked tabs that are responding. */
  #listNeighbours(): ReadonlySet<NodeId> {
    this.#neighbours ??= new Set(
      [...this.#context.mesh.links()].flatMap(([peer, { state }]) => (isWorkingLinkState(state) ? peer : [])),
    );
    return this.#neighbours;
  }

  #canSendTo(node: NodeId | undefined): boolean {
    return node !== undefined && this.#listNeighbours().has(node);
  }

  #setRoute(to: NodeId, route: NodeId[]): void {
    this.#routes.set(to, route);
    evictOldest(this.#routes, maxTabs);
  }

  #forward(route: NodeId[], packet: RoutedPacket['packet']): void {
    const { self, controlPlane } = this.#context;
    const next = route[route.indexOf(self) + 1];
    if (next !== undefined) controlPlane.send(next, { type: 'tunnel', route, packet });
  }
}
