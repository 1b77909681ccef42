import {
  type DeliveredBroadcast,
  type Effect,
  emptyDisk,
  isDeliveredBroadcast,
  type NodeId,
  type ProcessEvent,
} from '../../../core/index.js';
import { gossipServer } from '../gossip.js';
import type { BroadcastMessage, GossipMessage } from '../messages.js';
import { type GossipOptions, parseOptions } from '../options.js';
import type { GossipState, OverlayNodeState } from '../state.js';
import { GossipChecker } from '../verification/invariants.js';

type GossipEvent = ProcessEvent<GossipMessage>;
type GossipEffect = Effect<GossipMessage>;
export type SentMessage = { readonly to: NodeId; readonly message: GossipMessage };

/** The initial clock value of a `GossipTestNode`, in milliseconds. */
export const testStartTimeMs = 10_000;

/**
 * A test harness for a single gossip node, whose id is `a` by default. It checks the invariants after every
 * event and throws on a violation.
 */
export class GossipTestNode<State extends GossipState = OverlayNodeState> {
  readonly state: State;
  readonly self: NodeId;
  /** The effects of the node's start event. */
  readonly started: readonly GossipEffect[];
  readonly #checker: GossipChecker;
  now = testStartTimeMs;

  constructor(options: Partial<GossipOptions> = {}, voters: readonly NodeId[] = ['a'], self = 'a') {
    const parsed = parseOptions({ antiEntropyMs: 0, ...options });
    this.self = self;
    this.state = gossipServer.create({ self, run: 'run', voters, options: parsed, seed: 1 }) as State;
    this.#checker = new GossipChecker(voters, parsed);
    this.started = this.step({ type: 'start', now: this.now, disk: emptyDisk });
    this.step({ type: 'persisted', now: this.now, write: 1 });
  }

  /**
   * Creates a test node that has joined the overlay with the given neighbours. All their links are up and
   * part of the broadcast tree.
   */
  static withNeighbours(neighbours: readonly NodeId[], options: Partial<GossipOptions> = {}): GossipTestNode {
    const node = new GossipTestNode(options);
    for (const peer of neighbours) {
      node.peer(peer, true);
      node.deliver(peer, { type: 'join' });
    }
    return node;
  }

  step(event: GossipEvent): GossipEffect[] {
    if (event.type === 'deliver') this.#registerRemoteBroadcasts(event.message);
    const effects = gossipServer.step(this.state, event);
    const violation = this.#checker.afterStep(this.self, this.state, event, effects);
    if (violation !== null) throw new Error(`${violation.invariant}: ${violation.reason}`);
    return effects;
  }

  /**
   * Tells the invariant checker that the broadcasts in this message were really sent. Otherwise it would
   * report their delivery as an integrity violation.
   */
  #registerRemoteBroadcasts(message: GossipMessage): void {
    const carried = message.type === 'repair' ? message.messages : message.type === 'gossip' ? [message] : [];
    for (const { message: broadcast } of carried) {
      const { origin, payload: operation } = broadcast;
      if (origin === this.self) continue;
      const asked = { type: 'propose', now: this.now, request: 1, operation } as const;
      this.#checker.afterStep(origin, this.state, asked, []);
    }
  }

  deliver(from: NodeId, message: GossipMessage): GossipEffect[] {
    return this.step({ type: 'deliver', now: this.now, from, message });
  }

  timeout(timer: string): GossipEffect[] {
    return this.step({ type: 'timeout', now: this.now, timer });
  }

  peer(peer: NodeId, up: boolean): GossipEffect[] {
    return this.step({ type: up ? 'peerUp' : 'peerDown', now: this.now, peer });
  }

  propose(text: string): GossipEffect[] {
    return this.step({ type: 'propose', now: this.now, request: 1, operation: textToBytes(text) });
  }

  get active(): readonly NodeId[] {
    return this.state.kind === 'overlay' ? this.state.membership.active.map(({ node }) => node) : [];
  }
}

export function textToBytes(text: string): Uint8Array {
  return Uint8Array.from(text, (letter) => letter.charCodeAt(0));
}

/** Builds a test broadcast with the given origin and sequence number. */
export function makeTestBroadcastMessage(
  origin: NodeId,
  sequence: number,
  originIncarnation = 1,
): BroadcastMessage {
  return { origin, originIncarnation, sequence, payload: textToBytes(`${origin}${sequence}`) };
}

export function makeGossipMessage(message: BroadcastMessage, round = 0, isRepair = false): GossipMessage {
  return { type: 'gossip', message, round, isRepair };
}

export function getSentGossipMessages(effects: readonly GossipEffect[]): readonly SentMessage[] {
  return effects.flatMap((effect) =>
    effect.type === 'send' ? [{ to: effect.to, message: effect.message }] : [],
  );
}

/** Returns the nodes to which the effects send a message of this type. */
export function getRecipients(
  effects: readonly GossipEffect[],
  type: GossipMessage['type'],
): readonly NodeId[] {
  return getSentGossipMessages(effects).flatMap(({ to, message }) => (message.type === type ? [to] : []));
}

export function getDeliveries(effects: readonly GossipEffect[]): readonly DeliveredBroadcast[] {
  return effects.flatMap((effect) =>
    effect.type === 'indicate' && isDeliveredBroadcast(effect.output) ? [effect.output] : [],
  );
}

/** Returns the sequence numbers that the effects deliver, in order. */
export function getDeliveredSequenceNumbers(effects: readonly GossipEffect[]): readonly number[] {
  return getDeliveries(effects).map(({ sequence }) => sequence);
}
