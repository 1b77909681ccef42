import { decodeBroadcastReply } from '@quorate/protocols/common/broadcast/reply.js';
import {
  type BroadcastId,
  type DeliveredBroadcast,
  type Effect,
  formatBroadcastId,
  type Invariant,
  type InvariantChecker,
  isDeliveredBroadcast,
  type NodeId,
  type ProcessEvent,
  type RequestId,
  type Violation,
} from '@quorate/protocols/core';

/** The invariants that all broadcast protocols share, with their descriptions. */
export const commonInvariantDescriptions = {
  integrity: 'A node delivers only messages that their origin broadcast, with the original payload and id.',
  'no-duplication': 'No node delivers a broadcast twice.',
  'new-incarnation': 'After every restart, a node broadcasts with a higher incarnation number than before.',
} as const;

/** A broadcast that the checker has seen accepted by its origin or delivered by any node. */
export type ObservedBroadcast = {
  readonly id: BroadcastId;
  readonly payload: string;
  /**
   * How many times the sender had crashed when it accepted this broadcast request, or null if it has not
   * replied to the request yet.
   */
  acceptedIn: number | null;
};

/** What the invariant checker has observed about one node: its crashes, broadcast requests and deliveries. */
export type NodeBroadcastHistory = {
  /** Number of times the node has crashed. */
  crashCount: number;
  /**
   * The ids of the broadcasts that the node has delivered, in order, each with the node's crash count at that
   * time.
   */
  readonly delivered: Map<string, number>;
  /** The highest incarnation number that the node has broadcast with, and its crash count at that time. */
  incarnation: { readonly number: number; readonly crashCount: number };
  /** The payloads of the node's unanswered broadcast requests since its last crash, by request id. */
  readonly requested: Map<RequestId, string>;
};

/**
 * How many times an origin was asked to broadcast one payload, and the broadcast ids that have carried it.
 */
type PayloadRecord = { requestCount: number; readonly names: Set<string> };

/**
 * Base class for the invariant checkers of broadcast protocols. It checks the common invariants from
 * requests, replies and deliveries alone. Subclasses add their own in `checkStep` and `atQuiescence`.
 */
export abstract class BroadcastChecker<State, Message> implements InvariantChecker<State, Message> {
  abstract readonly invariants: readonly Invariant[];
  protected readonly members = new Map<NodeId, NodeBroadcastHistory>();
  protected readonly known = new Map<string, ObservedBroadcast>();
  private readonly broadcasts = new Map<string, PayloadRecord>();
  private readonly acrossRestarts: boolean;

  /**
   * Creates a checker for these nodes. If `acrossRestarts` is true, a restarted node must not redeliver
   * anything that it delivered before its crash.
   */
  constructor(nodes: readonly NodeId[], acrossRestarts: boolean) {
    for (const node of nodes) this.memberOf(node);
    this.acrossRestarts = acrossRestarts;
  }

  afterStep(
    node: NodeId,
    state: State,
    event: ProcessEvent<Message>,
    effects: readonly Effect<Message>[],
  ): Violation | null {
    if (event.type === 'propose') this.recordRequest(node, event.request, event.operation);
    let first: Violation | null = null;
    for (const effect of effects) {
      const violation =
        effect.type === 'reply'
          ? this.accept(node, effect.request, effect.result)
          : effect.type === 'indicate' && isDeliveredBroadcast(effect.output)
            ? this.deliver(node, effect.output)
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
    member.crashCount += 1;
    member.requested.clear();
  }

  afterDiskLoss(node: NodeId): void {
    this.memberOf(node).delivered.clear();
  }

  abstract atQuiescence(remaining: readonly NodeId[]): Violation | null;

  /** Returns whether the node's crash count is still the given one. */
  protected hasNotCrashedSince(node: NodeId, crashCount: number | null): boolean {
    return this.memberOf(node).crashCount === crashCount;
  }

  protected memberOf(node: NodeId): NodeBroadcastHistory {
    let member = this.members.get(node);
    if (member === undefined) {
      member = {
        crashCount: 0,
        delivered: new Map(),
        incarnation: { number: 0, crashCount: -1 },
        requested: new Map(),
      };
      this.members.set(node, member);
    }
    return member;
  }

  /**
   * Records a message that a restarted node found in its log as already delivered. This does not count as a
   * duplicate delivery.
   */
  protected recordRecoveredDelivery(node: NodeId, delivery: DeliveredBroadcast): Violation | null {
    const { delivered, crashCount } = this.memberOf(node);
    const name = formatBroadcastId(delivery);
    if (!delivered.has(name)) delivered.set(name, crashCount);
    return this.checkIntegrity(node, delivery);
  }

  protected abstract checkStep(
    node: NodeId,
    state: State,
    event: ProcessEvent<Message>,
    effects: readonly Effect<Message>[],
  ): Violation | null;

  private recordRequest(node: NodeId, request: RequestId, payload: Uint8Array): void {
    const key = bytesToMapKey(payload);
    this.memberOf(node).requested.set(request, key);
    const broadcasts = this.broadcastsOf(node, key);
    broadcasts.requestCount += 1;
  }

  private accept(node: NodeId, request: RequestId, result: Uint8Array): Violation | null {
    const member = this.memberOf(node);
    const { requested, crashCount, incarnation: last } = member;
    const payload = requested.get(request);
    requested.delete(request);
    const id = decodeBroadcastReply(result);
    const name = formatBroadcastId(id);
    if (payload === undefined || id.origin !== node) {
      return { invariant: 'integrity', node, reason: `it accepted ${name}, which was never requested` };
    }
    const { originIncarnation } = id;
    if (
      originIncarnation < last.number ||
      (originIncarnation === last.number && crashCount > last.crashCount)
    ) {
      const reason = `it broadcasts ${name}, but used incarnation ${last.number} before a restart`;
      return { invariant: 'new-incarnation', node, reason };
    }
    member.incarnation = { number: originIncarnation, crashCount };
    const violation = this.checkIdAndPayload(node, id, payload);
    const known = this.known.get(name);
    if (known !== undefined) known.acceptedIn = crashCount;
    return violation;
  }

  private deliver(node: NodeId, delivery: DeliveredBroadcast): Violation | null {
    const { delivered, crashCount } = this.memberOf(node);
    const name = formatBroadcastId(delivery);
    const before = delivered.get(name);
    if (before !== undefined && (this.acrossRestarts || before === crashCount)) {
      const when = before === crashCount ? 'twice' : 'again after a restart';
      return { invariant: 'no-duplication', node, reason: `it delivers ${name} ${when}` };
    }
    delivered.set(name, crashCount);
    return this.checkIntegrity(node, delivery);
  }

  /**
   * Checks the integrity of a delivery: its origin was really asked to broadcast the payload, and all nodes
   * deliver the same payload for its id.
   */
  private checkIntegrity(node: NodeId, delivery: DeliveredBroadcast): Violation | null {
    return this.checkIdAndPayload(node, delivery, bytesToMapKey(delivery.payload));
  }

  private checkIdAndPayload(
    node: NodeId,
    { origin, originIncarnation, sequence }: BroadcastId,
    payload: string,
  ): Violation | null {
    const id = { origin, originIncarnation, sequence };
    const name = formatBroadcastId(id);
    const known = this.known.get(name);
    if (known !== undefined) {
      if (known.payload === payload) return null;
      return {
        invariant: 'integrity',
        node,
        reason: `${name} has a different payload here than at another node`,
      };
    }
    const broadcasts = this.broadcastsOf(origin, payload);
    broadcasts.names.add(name);
    if (broadcasts.names.size > broadcasts.requestCount) {
      const often = `${origin} was asked to broadcast its payload ${broadcasts.requestCount} times`;
      return { invariant: 'integrity', node, reason: `${name} was not broadcast: ${often}` };
    }
    this.known.set(name, { id, payload, acceptedIn: null });
    return null;
  }

  private broadcastsOf(origin: NodeId, payload: string): PayloadRecord {
    const key = `${origin} ${payload}`;
    let broadcasts = this.broadcasts.get(key);
    if (broadcasts === undefined) {
      broadcasts = { requestCount: 0, names: new Set() };
      this.broadcasts.set(key, broadcasts);
    }
    return broadcasts;
  }
}

/** Converts bytes to a string that can serve as a map key. */
function bytesToMapKey(bytes: Uint8Array): string {
  let text = '';
  for (const byte of bytes) text += String.fromCharCode(byte);
  return text;
}
