import type { NodeId } from '@quorate/protocols/core';
import { Listeners, type Scheduler } from '../../../net/index.js';
import { maxQueuedBroadcasts, type Reachability, type SignedBroadcast } from '../../members/index.js';
import type { RoomGossipOverlay, RoomGossipOverlayDependencies } from './room-overlay.js';

/** Maximum number of calls that wait for the overlay's code. Further ones are dropped, like lost messages. */
const maxDeferredCalls = 256;

/** Loads the overlay's code, and calls `done` if that succeeds. */
export type OverlayLoader = (done: (Overlay: typeof RoomGossipOverlay) => void) => void;

/**
 * The range of the random number that is combined with a page's start time to form its incarnation number. It
 * distinguishes page loads that start in the same millisecond.
 */
const incarnationsPerMs = 64;

/** What the gossip overlay needs from its page: its code, a scheduler, a random seed and an incarnation number. */
type GossipOverlayEnvironment = Pick<RoomGossipOverlayDependencies, 'scheduler' | 'seed' | 'incarnation'> & {
  readonly loadOverlay: OverlayLoader;
};

/** Creates the seed and incarnation number for a page that is starting now. */
export function createGossipOverlayEnvironment({
  page: { scheduler, random },
  loadOverlay,
}: {
  readonly page: { readonly scheduler: Scheduler; readonly random: () => number };
  readonly loadOverlay: OverlayLoader;
}): GossipOverlayEnvironment {
  const incarnation = scheduler.dateMs() * incarnationsPerMs + Math.floor(random() * incarnationsPerMs);
  return { loadOverlay, scheduler, seed: Math.floor(random() * 2 ** 32), incarnation };
}

/** What the gossip overlay needs from its room. */
export type GossipOverlayRoomServices = GossipOverlayEnvironment & {
  readonly self: NodeId;
  readonly reachability: Pick<
    Reachability,
    | 'peers'
    | 'present'
    | 'isPresent'
    | 'isPartial'
    | 'recordLinkDown'
    | 'isInScope'
    | 'slowdown'
    | 'isInAudience'
  >;
};

/**
 * A proxy for the `RoomGossipOverlay`, whose code is not part of the first download. A tab joins over direct links,
 * and has no gossip neighbours until that code has loaded.
 */
export class LazyOverlay {
  readonly #requestsChanged = new Listeners<[]>();
  readonly onRequestedPeersChange = this.#requestsChanged.add;
  #overlay: RoomGossipOverlay | null = null;
  readonly #peers = new Set<NodeId>();
  readonly #broadcasts: SignedBroadcast[] = [];
  readonly #calls: ((overlay: RoomGossipOverlay) => void)[] = [];
  #isStopped = false;

  constructor(context: GossipOverlayRoomServices & RoomGossipOverlayDependencies) {
    context.loadOverlay((Overlay) => {
      if (this.#isStopped) return;
      const overlay = new Overlay(context);
      this.#overlay = overlay;
      overlay.onRequestedPeersChange(() => this.#requestsChanged.emit());
      for (const signed of this.#broadcasts.splice(0)) overlay.broadcast(signed);
      for (const peer of this.#peers) overlay.peer(peer, true);
      for (const call of this.#calls.splice(0)) call(overlay);
    });
  }

  get requestedPeers(): ReadonlySet<NodeId> {
    return this.#overlay?.requestedPeers ?? new Set();
  }

  get isAlone(): boolean {
    return this.#overlay?.isAlone ?? true;
  }

  get queued(): readonly SignedBroadcast[] {
    return this.#overlay?.queued ?? this.#broadcasts;
  }

  whenLoaded(call: (overlay: RoomGossipOverlay) => void): void {
    if (this.#overlay !== null) call(this.#overlay);
    else if (this.#calls.length < maxDeferredCalls) this.#calls.push(call);
  }

  broadcast(signed: SignedBroadcast): void {
    if (this.#overlay !== null) this.#overlay.broadcast(signed);
    else if (this.#broadcasts.push(signed) > maxQueuedBroadcasts) this.#broadcasts.shift();
  }

  peer(peer: NodeId, isUp: boolean): void {
    if (this.#overlay !== null) this.#overlay.peer(peer, isUp);
    else if (isUp) this.#peers.add(peer);
    else this.#peers.delete(peer);
  }

  lookFor(peer: NodeId): void {
    this.#overlay?.lookFor(peer);
  }

  invite(peer: NodeId): void {
    this.#overlay?.invite(peer);
  }

  stop(): void {
    this.#isStopped = true;
    this.#overlay?.stop();
  }
}
