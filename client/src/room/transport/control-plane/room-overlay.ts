import type { Effect, NodeId, ProcessEvent } from '@quorate/protocols/core';
import {
  type GossipMessage,
  gossipServer,
  hasReceived,
  type PlumtreeGossipMessage,
  parseGossipMessage,
  parseGossipOptions,
} from '@quorate/protocols/gossip';
import { Listeners, type Scheduler } from '../../../net/index.js';
import {
  maxBroadcastBytes,
  maxQueuedBroadcasts,
  type Reachability,
  type SignedBroadcast,
  toGossip,
} from '../../members/index.js';

export type RoomGossipOverlayDependencies = {
  readonly self: NodeId;
  readonly scheduler: Scheduler;
  /** The seed for the overlay's random choices. */
  readonly seed: number;
  /**
   * A number that distinguishes the page loads of one tab, so that their broadcast ids do not collide. It is
   * derived from the wall clock and need only be unique, not increasing.
   */
  readonly incarnation: number;
  readonly reachability: Pick<Reachability, 'present' | 'isPresent' | 'isInScope' | 'slowdown'>;
  readonly send: (to: NodeId, message: GossipMessage) => void;
};

/**
 * Only one broadcast in this many may prune links from the Plumtree spanning tree. In the paper, every
 * duplicate message prunes a link. With forty tabs broadcasting at once, that would repeatedly cut some tabs
 * off from the tree.
 */
const pruneSampleRate = 32;
/**
 * Number of slots in the HyParView active view that a tab may leave empty. If all tabs filled their views,
 * the last few would keep opening links only to be refused, and each link change is broadcast to the whole
 * room.
 */
const spareSlots = 1;
const maxShuffleMs = 60_000;

/**
 * The options for the room's gossip protocol. View sizes and walk lengths come from the HyParView paper.
 *
 * - Timeouts are long, because connecting can take seconds and hidden tabs' timers are throttled.
 * - Announcements are sent in large batches, because most of a message's cost is fixed.
 * - Plumtree's tree optimisation is off, because it never converges when all senders share one tree.
 * - Anti-entropy is off, because the room has its own (`anti-entropy.ts`).
 */
const options = parseGossipOptions({
  shuffleMs: 10_000,
  keepaliveMs: 10_000,
  keepaliveMissesMax: 1,
  neighborTimeoutMs: 30_000,
  repairMs: 3_000,
  lazyPushMs: 1_000,
  ihaveTimeoutMs: 1_200,
  graftTimeoutMs: 1_000,
  optimizationThreshold: 0,
  antiEntropyMs: 0,
  storedMessagesMax: 1_024,
  storedBytesMax: 2 * 1024 * 1024,
  payloadBytesMax: maxBroadcastBytes,
});

/**
 * The room's gossip overlay: Plumtree over HyParView. It runs the same gossip protocol code that students
 * study, but in the page, in real time and without a disk.
 */
export class RoomGossipOverlay {
  /** The peers to which HyParView requests links: its active view, and those that it is inviting into it. */
  readonly requestedPeers = new Set<NodeId>();
  readonly #requestsChanged = new Listeners<[]>();
  /** Subscribes to changes of `requestedPeers`. */
  readonly onRequestedPeersChange = this.#requestsChanged.add;
  readonly #context: RoomGossipOverlayDependencies;
  readonly #state;
  readonly #timers = new Map<string, () => void>();
  readonly #events: ProcessEvent<GossipMessage>[] = [];
  /** Broadcasts queued until there is a neighbour. */
  readonly #waiting: SignedBroadcast[] = [];
  #isStepping = false;
  #isStopped = false;

  constructor(context: RoomGossipOverlayDependencies) {
    const { self, seed, incarnation, scheduler } = context;
    this.#context = context;
    // These seed the passive view. Tabs that start late would otherwise cluster around their first links.
    const voters = [...context.reachability.present];
    const startMs = scheduler.now();
    const adaptiveOptions = {
      ...options,
      // A shuffle costs a dozen messages, and a class hardly changes once it has joined.
      get shuffleMs() {
        return Math.min(maxShuffleMs, Math.max(options.shuffleMs, (scheduler.now() - startMs) / 2));
      },
      // A needless GRAFT adds a link to the tree, which then carries a duplicate of every broadcast.
      get ihaveTimeoutMs() {
        return options.ihaveTimeoutMs * context.reachability.slowdown;
      },
      get graftTimeoutMs() {
        return options.graftTimeoutMs * context.reachability.slowdown;
      },
    };
    this.#state = gossipServer.create({ self, run: 'room', voters, options: adaptiveOptions, seed });
    if (this.#state.kind === 'overlay') this.#state.membership.spareSlots = spareSlots;
    const disk = { values: { incarnation: incarnation - 1 }, log: [], snapshot: null };
    this.#dispatch({ type: 'start', now: scheduler.now(), disk });
  }

  /** True if the overlay has no neighbour and needs a contact through which to join. */
  get isAlone(): boolean {
    return this.#state.kind === 'overlay' && this.#state.membership.active.length === 0;
  }

  /** Broadcasts that are queued until there is a neighbour, oldest first. */
  get queued(): readonly SignedBroadcast[] {
    return this.#waiting;
  }

  /** Sends one of this tab's broadcasts to every tab once there is a neighbour. */
  broadcast(signed: SignedBroadcast): void {
    this.#waiting.push(signed);
    if (this.#waiting.length > maxQueuedBroadcasts) this.#waiting.shift();
    this.#flushQueued();
  }

  /** Validates a message from a neighbour. Throws if it is malformed. */
  parse(body: unknown): GossipMessage {
    return parseGossipMessage(body, 'server');
  }

  /** Returns true if this broadcast has already been received, so that it need not be decoded again. */
  has({ message }: PlumtreeGossipMessage): boolean {
    return hasReceived(this.#state.store, message);
  }

  receive(from: NodeId, message: GossipMessage): void {
    if (message.type === 'gossip' && this.has(message) && !shouldPrune(message)) return;
    this.#dispatch({ type: 'deliver', now: this.#now(), from, message });
  }

  peer(peer: NodeId, isUp: boolean): void {
    this.#dispatch({ type: isUp ? 'peerUp' : 'peerDown', now: this.#now(), peer });
  }

  #flushQueued(): void {
    if (this.isAlone) return;
    for (const signed of this.#waiting.splice(0))
      this.#dispatch({
        type: 'propose',
        now: this.#now(),
        request: signed.sequence,
        operation: toGossip(signed).payload,
      });
  }

  /**
   * Makes the overlay look for a tab that is present but unreachable, in case the overlay formed as two
   * separate parts.
   */
  lookFor(peer: NodeId): void {
    if (this.requestedPeers.has(peer)) return;
    this.#dispatch({ type: 'connectFailed', now: this.#now(), peer });
  }

  /** Makes a tab a neighbour at once, as if the random walk of its JOIN had ended here (HyParView, section 4.2). */
  invite(peer: NodeId): void {
    this.receive(peer, { type: 'forwardJoin', newNode: peer, timeToLive: 0 });
  }

  stop(): void {
    this.#isStopped = true;
    for (const cancel of this.#timers.values()) cancel();
    this.#timers.clear();
  }

  #now(): number {
    return this.#context.scheduler.now();
  }

  /**
   * Passes an event to the gossip protocol. If another event is still being handled, this one is queued until
   * that has finished.
   */
  #dispatch(event: ProcessEvent<GossipMessage>): void {
    if (this.#isStopped) return;
    this.#events.push(event);
    if (this.#isStepping) return;
    this.#isStepping = true;
    try {
      for (let next = this.#events.shift(); next !== undefined; next = this.#events.shift()) {
        // The signature covers the sequence number, so the protocol must not assign another.
        if (next.type === 'propose') this.#state.origin.nextSequence = next.request;
        for (const effect of gossipServer.step(this.#state, next)) this.#execute(effect);
      }
    } finally {
      this.#isStepping = false;
    }
    if (this.#waiting.length > 0) this.#flushQueued();
  }

  #execute(effect: Effect<GossipMessage>): void {
    const { send, reachability } = this.#context;
    switch (effect.type) {
      case 'send':
        return send(effect.to, effect.message);
      case 'persist':
        // Only the incarnation number is persisted, and no page will reuse it, so nothing needs to be
        // written.
        return this.#dispatch({ type: 'persisted', now: this.#now(), write: effect.write });
      case 'setTimer':
        return this.#setTimer(effect.timer, effect.afterMs);
      case 'cancelTimer':
        return this.#cancelTimer(effect.timer);
      case 'connect':
        // A link to a present tab may still come up, but there is no point in waiting for a tab that has
        // gone.
        if (!reachability.isPresent(effect.peer) || !reachability.isInScope(effect.peer))
          return this.#dispatch({ type: 'connectFailed', now: this.#now(), peer: effect.peer });
        this.requestedPeers.add(effect.peer);
        return this.#requestsChanged.emit();
      case 'disconnect':
        this.requestedPeers.delete(effect.peer);
        return this.#requestsChanged.emit();
      default:
        // `RoomBroadcaster` delivers the broadcasts. Replies and trace notes are not needed.
        return;
    }
  }

  #setTimer(timer: string, afterMs: number): void {
    this.#cancelTimer(timer);
    const cancel = this.#context.scheduler.after(afterMs, () => {
      this.#timers.delete(timer);
      this.#dispatch({ type: 'timeout', now: this.#now(), timer });
    });
    this.#timers.set(timer, cancel);
  }

  #cancelTimer(timer: string): void {
    this.#timers.get(timer)?.();
    this.#timers.delete(timer);
  }
}

function shouldPrune({ message: { originIncarnation, sequence } }: PlumtreeGossipMessage): boolean {
  return (originIncarnation + sequence) % pruneSampleRate === 0;
}
