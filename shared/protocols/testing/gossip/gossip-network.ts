import {
  type DiskContents,
  type Effect,
  emptyDisk,
  isDeliveredBroadcast,
  type NodeId,
  nextInt,
  type ProcessEvent,
  type RandomState,
  seedRandom,
} from '../../src/core/index.js';
import { gossipServer } from '../../src/gossip/gossip.js';
import { type GossipMessage, getMessageKey } from '../../src/gossip/messages.js';
import type { GossipOptions } from '../../src/gossip/options.js';
import type { GossipState } from '../../src/gossip/state.js';
import { CalendarQueue } from './calendar-queue.js';

type GossipEvent = ProcessEvent<GossipMessage>;
/**
 * An input event for a gossip node, without the timestamp. The simulated network adds the timestamp when it
 * delivers the event.
 */
type EventBody = GossipEvent extends infer E ? (E extends GossipEvent ? Omit<E, 'now'> : never) : never;

export type GossipNetworkOptions = {
  readonly nodes: number;
  readonly seed: number;
  readonly options: GossipOptions;
  /**
   * Range of the one-way latency. Each pair of nodes gets a fixed random latency from it, so that messages
   * are never reordered.
   */
  readonly latencyMinMs: number;
  readonly latencyMaxMs: number;
  /** Time until a neighbour's crash is detected, and until a connection attempt to a crashed node fails. */
  readonly detectionMs: number;
  /** Interval between the starts of consecutive nodes. */
  readonly joinEveryMs: number;
  /** If true, every node knows all others and can send to them without a link, as fan-out gossip assumes. */
  readonly isOpen: boolean;
  /**
   * If true, each node starts out knowing the ids of all nodes. Otherwise it knows only one node that joined
   * earlier.
   */
  readonly knowsAll?: boolean;
};

export type SimulatedGossipNode = {
  readonly id: NodeId;
  readonly index: number;
  state: GossipState;
  isUp: boolean;
  /** The peers that this node is currently connected to. */
  readonly links: Set<NodeId>;
  readonly wants: Set<NodeId>;
  /**
   * For each timer name, a counter that changes whenever the timer is set again. A callback that was
   * scheduled with an older count is ignored.
   */
  readonly timerVersions: Map<string, number>;
};

/** Statistics for one broadcast: the nodes that delivered it, the payloads sent and the largest hop count. */
export type BroadcastStats = { delivered: number; payloads: number; lastHop: number };

/** The number of messages sent, by kind. */
export type MessageCounts = {
  payload: number;
  ihave: number;
  graft: number;
  prune: number;
  membership: number;
};

/**
 * A lightweight, deterministic network simulator for testing gossip with many nodes. Links open
 * on request, add latency and lose no messages.
 */
export class SimulatedGossipNetwork {
  readonly nodes: readonly SimulatedGossipNode[];
  readonly counts: MessageCounts = { payload: 0, ihave: 0, graft: 0, prune: 0, membership: 0 };
  readonly #options: GossipNetworkOptions;
  readonly #byId: ReadonlyMap<NodeId, SimulatedGossipNode>;
  readonly #ids: readonly NodeId[];
  readonly #calendar = new CalendarQueue();
  readonly #random: RandomState;
  /**
   * The one-way link failures, each as the string `<sender> <receiver>`. Messages in that direction are
   * dropped although the link stays up.
   */
  readonly cuts = new Set<string>();
  readonly #broadcastStats = new Map<string, BroadcastStats>();
  #lastTimerVersion = 0;
  #request = 0;

  constructor(options: GossipNetworkOptions) {
    this.#options = options;
    this.#random = seedRandom(options.seed, 'lab');
    this.#ids = Array.from({ length: options.nodes }, (_, i) => `n${i}`);
    this.nodes = this.#ids.map((id, index) => ({
      id,
      index,
      state: this.#create(id, index),
      isUp: false,
      links: new Set(),
      wants: new Set(),
      timerVersions: new Map(),
    }));
    this.#byId = new Map(this.nodes.map((node) => [node.id, node]));
    this.nodes.forEach((node, i) => {
      this.#later(i * options.joinEveryMs, () => this.#start(node));
    });
  }

  get nowMs(): number {
    return this.#calendar.nowMs;
  }

  get up(): readonly SimulatedGossipNode[] {
    return this.nodes.filter(({ isUp }) => isUp);
  }

  runFor(forMs: number): void {
    this.#calendar.runFor(forMs);
  }

  /**
   * Broadcasts from the given node, or from a random running one. Returns statistics that keep updating as
   * time advances.
   */
  broadcast(from?: SimulatedGossipNode): BroadcastStats {
    const { up } = this;
    const node = from ?? up[nextInt(this.#random, 0, up.length - 1)];
    if (node === undefined) throw new RangeError('no node is running');
    const stats: BroadcastStats = { delivered: 0, payloads: 0, lastHop: 0 };
    const { origin } = node.state;
    const { incarnation: originIncarnation, nextSequence: sequence } = origin;
    this.#broadcastStats.set(getMessageKey({ origin: node.id, originIncarnation, sequence }), stats);
    this.#request += 1;
    this.#handle(node, {
      type: 'propose',
      request: this.#request,
      operation: new Uint8Array([this.#request]),
    });
    return stats;
  }

  /** Crashes the given fraction (0 to 1) of the running nodes at once. */
  failFraction(fraction: number): void {
    const left = [...this.up];
    const count = Math.round(left.length * fraction);
    for (let i = 0; i < count; i++) {
      const [node] = left.splice(nextInt(this.#random, 0, left.length - 1), 1);
      if (node !== undefined) this.crash(node);
    }
  }

  /** Crashes a node. Its neighbours detect the crash after `detectionMs`. */
  crash(node: SimulatedGossipNode): void {
    node.isUp = false;
    node.timerVersions.clear();
    node.wants.clear();
    for (const id of [...node.links]) {
      const peer = this.#node(id);
      this.#cut(node, peer);
      this.#later(this.#options.detectionMs, () => this.#handle(peer, { type: 'peerDown', peer: node.id }));
    }
  }

  /** Restarts a crashed node with its persisted incarnation number. */
  restart(node: SimulatedGossipNode): void {
    const { incarnation } = node.state.origin;
    node.state = this.#create(node.id, node.index);
    this.#start(node, { ...emptyDisk, values: { incarnation } });
  }

  /** Switches all overlay nodes between flooding and Plumtree without changing their trees. */
  setFlooding(floods: boolean): void {
    for (const { state } of this.nodes) if (state.kind === 'overlay') state.tree.floods = floods;
  }

  #create(id: NodeId, index: number): GossipState {
    const { options, seed, isOpen, knowsAll } = this.#options;
    const ids = this.#ids;
    const contact = index === 0 ? 0 : nextInt(this.#random, 0, index - 1);
    return gossipServer.create({
      self: id,
      run: 'bench',
      voters: isOpen || knowsAll === true ? ids : ids.slice(contact, contact + 1),
      options,
      seed: seed * 100_003 + index,
    });
  }

  #start(node: SimulatedGossipNode, disk: DiskContents = emptyDisk): void {
    node.isUp = true;
    this.#handle(node, { type: 'start', disk });
  }

  #node(id: NodeId): SimulatedGossipNode {
    const node = this.#byId.get(id);
    if (node === undefined) throw new RangeError(`unknown node ${id}`);
    return node;
  }

  #later(afterMs: number, callback: () => void): void {
    this.#calendar.add(afterMs, callback);
  }

  #handle(node: SimulatedGossipNode, body: EventBody): void {
    if (!node.isUp) return;
    // Mutate the event instead of copying it, because there are millions.
    const event = Object.assign(body, { now: this.#calendar.nowMs }) as GossipEvent;
    const effects = gossipServer.step(node.state, event);
    for (const effect of effects) this.#performEffect(node, effect, event);
  }

  #performEffect(node: SimulatedGossipNode, effect: Effect<GossipMessage>, event: GossipEvent): void {
    switch (effect.type) {
      case 'send':
        return this.#send(node, effect.to, effect.message);
      case 'setTimer':
        return this.#setTimer(node, effect.timer, effect.afterMs);
      case 'persist':
        return this.#later(0, () => this.#handle(node, { type: 'persisted', write: effect.write }));
      case 'indicate':
        if (isDeliveredBroadcast(effect.output)) {
          const stats = this.#broadcastStats.get(getMessageKey(effect.output));
          if (stats === undefined) return;
          stats.delivered += 1;
          const hop =
            event.type === 'deliver' && event.message.type === 'gossip' ? event.message.round + 1 : 0;
          stats.lastHop = Math.max(stats.lastHop, hop);
        }
        return;
      case 'connect':
        return this.#connect(node, this.#node(effect.peer));
      case 'disconnect':
        return this.#disconnect(node, this.#node(effect.peer));
      default:
        return;
    }
  }

  #setTimer(node: SimulatedGossipNode, timer: string, afterMs: number): void {
    this.#lastTimerVersion += 1;
    const version = this.#lastTimerVersion;
    node.timerVersions.set(timer, version);
    this.#later(afterMs, () => {
      if (node.timerVersions.get(timer) === version) this.#handle(node, { type: 'timeout', timer });
    });
  }

  #send(from: SimulatedGossipNode, to: NodeId, message: GossipMessage): void {
    this.#count(message);
    if (this.cuts.has(`${from.id} ${to}`) || (!this.#options.isOpen && !from.links.has(to))) return;
    const node = this.#node(to);
    this.#later(this.#latencyMs(from, node), () => {
      if (this.#options.isOpen || node.links.has(from.id))
        this.#handle(node, { type: 'deliver', from: from.id, message });
    });
  }

  #count(message: GossipMessage): void {
    switch (message.type) {
      case 'gossip': {
        this.counts.payload += 1;
        const stats = this.#broadcastStats.get(getMessageKey(message.message));
        if (stats !== undefined) stats.payloads += 1;
        return;
      }
      case 'ihave':
      case 'graft':
      case 'prune':
        this.counts[message.type] += 1;
        return;
      default:
        this.counts.membership += 1;
    }
  }

  /**
   * Returns the latency between two nodes, derived from a hash of the pair and the seed. It is the same in
   * both directions.
   */
  #latencyMs(a: SimulatedGossipNode, b: SimulatedGossipNode): number {
    const { latencyMinMs, latencyMaxMs, seed } = this.#options;
    let hash = Math.imul(Math.min(a.index, b.index) + 1, 0x9e3779b1) ^ Math.imul(seed, 0x27d4eb2f);
    hash =
      Math.imul(hash ^ (hash >>> 15), 0x85ebca6b) ^ Math.imul(Math.max(a.index, b.index) + 1, 0xc2b2ae35);
    hash = Math.imul(hash ^ (hash >>> 13), 0x2c1b3c6d);
    const fraction = ((hash ^ (hash >>> 16)) >>> 0) / 0x100000000;
    return latencyMinMs + fraction * (latencyMaxMs - latencyMinMs);
  }

  #connect(node: SimulatedGossipNode, peer: SimulatedGossipNode): void {
    node.wants.add(peer.id);
    if (node.links.has(peer.id)) return;
    const { detectionMs } = this.#options;
    // Opening a link takes one round trip.
    const afterMs = peer.isUp ? 2 * this.#latencyMs(node, peer) : detectionMs;
    this.#later(afterMs, () => {
      if (!node.isUp || !node.wants.has(peer.id) || node.links.has(peer.id)) return;
      if (!peer.isUp) return this.#handle(node, { type: 'connectFailed', peer: peer.id });
      node.links.add(peer.id);
      peer.links.add(node.id);
      this.#handle(node, { type: 'peerUp', peer: peer.id });
      this.#handle(peer, { type: 'peerUp', peer: node.id });
    });
  }

  /**
   * Releases the link from `node` to `peer`. Unless `peer` still needs the link, it closes once the messages
   * in flight have arrived.
   */
  #disconnect(node: SimulatedGossipNode, peer: SimulatedGossipNode): void {
    node.wants.delete(peer.id);
    this.#later(this.#latencyMs(node, peer), () => {
      if (!node.links.has(peer.id) || node.wants.has(peer.id) || peer.wants.has(node.id)) return;
      this.#cut(node, peer);
      this.#handle(node, { type: 'peerDown', peer: peer.id });
      this.#handle(peer, { type: 'peerDown', peer: node.id });
    });
  }

  #cut(a: SimulatedGossipNode, b: SimulatedGossipNode): void {
    a.links.delete(b.id);
    b.links.delete(a.id);
  }
}
