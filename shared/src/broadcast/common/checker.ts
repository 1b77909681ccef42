import {
  type BroadcastId,
  broadcastName,
  type Delivery,
  type Effect,
  type InvariantChecker,
  isDelivery,
  type NodeId,
  type ProcessEvent,
  type RequestId,
  type Rule,
  type Violation,
} from '../../core/index.js';
import { decodeAccepted } from './accepted.js';

/** The invariants that all broadcast protocols share, with their descriptions. */
export const sharedSentences = {
  integrity: 'A node delivers only messages that their origin broadcast, with the original payload and id.',
  'no-duplication': 'No node delivers a broadcast twice.',
  'new-incarnation': 'After every restart, a node broadcasts with a higher incarnation number than before.',
} as const;

/** A broadcast that the checker has seen accepted by its origin or delivered by any node. */
export type Known = {
  readonly id: BroadcastId;
  readonly payload: string;
  /** The origin's crash count when it accepted the broadcast, or null if it has not replied yet. */
  acceptedIn: number | null;
};

/** The checker's record of one node. */
export type Member = {
  /** Number of times the node has crashed. */
  life: number;
  /**
   * The ids of the broadcasts that the node has delivered, in order, each with the node's crash count at that
   * time.
   */
  readonly delivered: Map<string, number>;
  /** The highest incarnation number that the node has broadcast with, and its crash count at that time. */
  incarnation: { readonly number: number; readonly life: number };
  /** The payloads of the node's unanswered broadcast requests since its last crash, by request id. */
  readonly asked: Map<RequestId, string>;
};

/**
 * How many times an origin was asked to broadcast one payload, and the broadcast ids that have carried it.
 */
type Broadcasts = { asked: number; readonly names: Set<string> };

/**
 * Base class for the invariant checkers of broadcast protocols. It checks the common invariants from
 * requests, replies and deliveries alone. Subclasses add their own in `checkStep` and `checkAtQuiescence`.
 */
export abstract class BroadcastChecker<State, Message> implements InvariantChecker<State, Message> {
  abstract readonly rules: readonly Rule[];
  protected readonly members = new Map<NodeId, Member>();
  protected readonly known = new Map<string, Known>();
  readonly #broadcasts = new Map<string, Broadcasts>();
  readonly #acrossLives: boolean;

  /**
   * If `acrossRestarts` is true, a restarted node must not redeliver anything that it delivered before its
   * crash.
   */
  constructor(nodes: readonly NodeId[], acrossLives: boolean) {
    for (const node of nodes) this.memberOf(node);
    this.#acrossLives = acrossLives;
  }

  afterStep(
    node: NodeId,
    state: State,
    event: ProcessEvent<Message>,
    effects: readonly Effect<Message>[],
  ): Violation | null {
    if (event.type === 'propose') this.#ask(node, event.request, event.operation);
    let first: Violation | null = null;
    for (const effect of effects) {
      const violation =
        effect.type === 'reply'
          ? this.#accept(node, effect.request, effect.result)
          : effect.type === 'indicate' && isDelivery(effect.output)
            ? this.#deliver(node, effect.output)
            : null;
      first ??= violation;
    }
    // Always run the subclass's check. With Byzantine nodes a run may continue after a violation, and a
    // skipped step would cause false ones.
    const own = this.checkStep(node, state, event, effects);
    return first ?? own;
  }

  afterCrash(node: NodeId): void {
    const member = this.memberOf(node);
    member.life += 1;
    member.asked.clear();
  }

  atQuiescence(remaining: readonly NodeId[]): Violation | null {
    return this.judge(remaining);
  }

  /** Returns whether the node's crash count is still the given one. */
  protected hasLivedOn(node: NodeId, life: number | null): boolean {
    return this.memberOf(node).life === life;
  }

  protected memberOf(node: NodeId): Member {
    let member = this.members.get(node);
    if (member === undefined) {
      member = { life: 0, delivered: new Map(), incarnation: { number: 0, life: -1 }, asked: new Map() };
      this.members.set(node, member);
    }
    return member;
  }

  /** Records a delivery that the node recovered from its log after a restart without indicating it. */
  protected adopt(node: NodeId, delivery: Delivery): Violation | null {
    const { delivered, life } = this.memberOf(node);
    const name = broadcastName(delivery);
    if (!delivered.has(name)) delivered.set(name, life);
    return this.#know(node, delivery);
  }

  protected abstract checkStep(
    node: NodeId,
    state: State,
    event: ProcessEvent<Message>,
    effects: readonly Effect<Message>[],
  ): Violation | null;

  protected abstract judge(remaining: readonly NodeId[]): Violation | null;

  #ask(node: NodeId, request: RequestId, payload: Uint8Array): void {
    const key = textOf(payload);
    this.memberOf(node).asked.set(request, key);
    const broadcasts = this.#broadcastsOf(node, key);
    broadcasts.asked += 1;
  }

  #accept(node: NodeId, request: RequestId, result: Uint8Array): Violation | null {
    const member = this.memberOf(node);
    const { asked, life, incarnation: last } = member;
    const payload = asked.get(request);
    asked.delete(request);
    const id = decodeAccepted(result);
    const name = broadcastName(id);
    if (payload === undefined || id.origin !== node) {
      return { rule: 'integrity', node, why: `it accepted ${name}, which was never requested` };
    }
    const { incarnation } = id;
    if (incarnation < last.number || (incarnation === last.number && life > last.life)) {
      const why = `it broadcasts ${name}, but used incarnation ${last.number} before a restart`;
      return { rule: 'new-incarnation', node, why };
    }
    member.incarnation = { number: incarnation, life };
    const violation = this.#name(node, id, payload);
    const known = this.known.get(name);
    if (known !== undefined) known.acceptedIn = life;
    return violation;
  }

  #deliver(node: NodeId, delivery: Delivery): Violation | null {
    const { delivered, life } = this.memberOf(node);
    const name = broadcastName(delivery);
    const before = delivered.get(name);
    if (before !== undefined && (this.#acrossLives || before === life)) {
      const when = before === life ? 'twice' : 'again after a restart';
      return { rule: 'no-duplication', node, why: `it delivers ${name} ${when}` };
    }
    delivered.set(name, life);
    return this.#know(node, delivery);
  }

  /**
   * Checks that a delivered message was requested at its origin and has the same id and payload everywhere.
   */
  #know(node: NodeId, delivery: Delivery): Violation | null {
    return this.#name(node, delivery, textOf(delivery.payload));
  }

  #name(node: NodeId, { origin, incarnation, sequence }: BroadcastId, payload: string): Violation | null {
    const id = { origin, incarnation, sequence };
    const name = broadcastName(id);
    const known = this.known.get(name);
    if (known !== undefined) {
      if (known.payload === payload) return null;
      return { rule: 'integrity', node, why: `${name} has a different payload here than at another node` };
    }
    const broadcasts = this.#broadcastsOf(origin, payload);
    broadcasts.names.add(name);
    if (broadcasts.names.size > broadcasts.asked) {
      const often = `${origin} was asked to broadcast its payload ${broadcasts.asked} times`;
      return { rule: 'integrity', node, why: `${name} was not broadcast: ${often}` };
    }
    this.known.set(name, { id, payload, acceptedIn: null });
    return null;
  }

  #broadcastsOf(origin: NodeId, payload: string): Broadcasts {
    const key = `${origin} ${payload}`;
    let broadcasts = this.#broadcasts.get(key);
    if (broadcasts === undefined) {
      broadcasts = { asked: 0, names: new Set() };
      this.#broadcasts.set(key, broadcasts);
    }
    return broadcasts;
  }
}

/** Converts bytes to a string that can serve as a map key. */
function textOf(bytes: Uint8Array): string {
  let text = '';
  for (const byte of bytes) text += String.fromCharCode(byte);
  return text;
}
