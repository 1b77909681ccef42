import { GossipChecker } from '@quorate/checkers/gossip/checker.js';
import { encodeTestPayload, ProcessHarness, type TestEvent } from '../../../testing/index.js';
import { type DeliveredBroadcast, type Effect, isDeliveredBroadcast, type NodeId } from '../../core/index.js';
import { gossipServer } from '../gossip.js';
import type { BroadcastMessage, GossipMessage } from '../messages.js';
import { type GossipOptions, parseOptions } from '../options.js';
import type { GossipState, OverlayNodeState } from '../state.js';

type GossipEffect = Effect<GossipMessage>;
export type SentMessage = { readonly to: NodeId; readonly message: GossipMessage };

/** The initial clock value of a `GossipTestNode`, in milliseconds. */
export const testStartTimeMs = 10_000;

/**
 * A test harness for a single gossip node, whose id is `a` by default. It checks the invariants after every
 * event and throws on a violation.
 */
export class GossipTestNode<State extends GossipState = OverlayNodeState> extends ProcessHarness<
  GossipState,
  GossipMessage
> {
  declare state: State;
  /** The effects of the node's start event. */
  readonly started: readonly GossipEffect[];
  readonly #checker: GossipChecker;

  constructor(given: Partial<GossipOptions> = {}, voters: readonly NodeId[] = ['a'], self = 'a') {
    const options = parseOptions({ antiEntropyMs: 0, ...given });
    const checker = new GossipChecker(voters, options);
    super(gossipServer, { self, voters, options, checker, clock: { nowMs: testStartTimeMs } });
    this.#checker = checker;
    this.started = this.boot();
    this.flush();
  }

  /**
   * Creates a test node that has joined the overlay with the given neighbours. All their links are up and
   * part of the broadcast tree.
   */
  static withNeighbours(neighbours: readonly NodeId[], options: Partial<GossipOptions> = {}): GossipTestNode {
    const node = new GossipTestNode(options);
    for (const peer of neighbours) {
      node.peerUp(peer);
      node.deliver(peer, { type: 'join' });
    }
    return node;
  }

  override step(event: TestEvent<GossipMessage>): GossipEffect[] {
    if (event.type === 'deliver') this.#registerRemoteBroadcasts(event.message);
    return super.step(event);
  }

  /**
   * Notifies the invariant checker that the broadcasts in this message were really sent. Otherwise it would
   * report their delivery as an integrity violation.
   */
  #registerRemoteBroadcasts(message: GossipMessage): void {
    const carried = message.type === 'repair' ? message.messages : message.type === 'gossip' ? [message] : [];
    for (const { message: broadcast } of carried) {
      const { origin, payload: operation } = broadcast;
      if (origin === this.self) continue;
      const asked = { type: 'propose', now: this.nowMs, request: 1, operation } as const;
      this.#checker.afterStep(origin, this.state, asked, []);
    }
  }

  get active(): readonly NodeId[] {
    return this.state.kind === 'overlay' ? this.state.membership.active.map(({ node }) => node) : [];
  }
}

/** Creates a node with one neighbour per letter of `neighbours`, and further links to the peers in `linked`. */
export function createLinkedNode(
  neighbours: string,
  linked: readonly NodeId[],
  options = {},
): GossipTestNode {
  const node = GossipTestNode.withNeighbours([...neighbours], options);
  for (const peer of linked) node.peerUp(peer);
  return node;
}

/** Builds a test broadcast with the given origin and sequence number. */
export function makeTestBroadcastMessage(
  origin: NodeId,
  sequence: number,
  originIncarnation = 1,
): BroadcastMessage {
  return { origin, originIncarnation, sequence, payload: encodeTestPayload(`${origin}${sequence}`) };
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
