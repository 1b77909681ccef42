import {
  defineInvariants,
  type Effect,
  formatBroadcastId,
  isDeliveredBroadcast,
  type NodeId,
  type ProcessEvent,
  type Violation,
} from '@quorate/protocols/core';
import {
  maxIncarnationsPerOrigin,
  maxJoinAttempts,
  maxMissingMessages,
  maxNeighbourRequests,
  maxOutOfOrderMessages,
  maxRangesPerStream,
  maxRememberedFailedPeers,
} from '@quorate/protocols/gossip/limits.js';
import { type GossipMessage, getStreamKey } from '@quorate/protocols/gossip/messages.js';
import type { GossipOptions } from '@quorate/protocols/gossip/options.js';
import { type ReadonlyIntegerRangeSet, rangesContain } from '@quorate/protocols/gossip/receipt/ranges.js';
import type { GossipState, OverlayNodeState } from '@quorate/protocols/gossip/state.js';
import { BroadcastChecker, commonInvariantDescriptions } from '../common/broadcast-checker.js';
import { OverlayChecker } from './overlay-checker.js';
import { SpanningTreeChecker } from './tree-checker.js';

const descriptions = {
  ...commonInvariantDescriptions,
  'no-duplication': 'No node delivers a broadcast twice in one incarnation.',
  validity: 'A node that accepts a broadcast delivers it locally at once.',
  'durable-incarnation': 'An incarnation number is durable before any broadcast uses it.',
  fifo: 'With the fifo option, broadcasts from one incarnation of an origin are delivered in order, and skipped only after their gap is abandoned.',
  'views-disjoint':
    'The active and passive views are disjoint, have no duplicates, and never contain the node itself.',
  'views-capped': 'Neither view exceeds its maximum size.',
  'tree-on-active-view': 'The eager and lazy peers are disjoint and together form the active view.',
  'stores-bounded': 'Every collection that a node keeps stays within its limit.',
  'bounded-connect-attempts':
    'A node that reaches no peers makes a limited number of connection attempts and retries later.',
  agreement:
    'At quiescence, every message that a node still stores has been delivered by all its neighbours.',
  symmetry: 'At quiescence, active views are symmetric and contain only running nodes.',
  connectivity: 'At quiescence, the active views connect all nodes.',
  'spanning-tree': 'After an undisturbed broadcast, the eager links form a spanning tree.',
} as const;

type InvariantName = keyof typeof descriptions;

/**
 * Maximum number of connection attempts that one node may make at the same instant. It is high because a
 * correct node may try every peer that it knows if each attempt fails immediately.
 */
const maxConnectAttempts = 512;

/** The checker's record of a node since its last start. */
type IncarnationRecord = {
  /** The incarnation number that the node is currently writing to disk. */
  claimed: number;
  durable: number;
  /** With the `fifo` option, the last sequence number delivered from each incarnation of each sender. */
  readonly last: Map<string, number>;
  /**
   * The ranges of sequence numbers that the node has given up waiting for, for each incarnation of each
   * sender.
   */
  readonly givenUp: Map<string, [number, number][]>;
  /** The keys of the messages that the node stores. */
  storedKeys: readonly string[];
  /** Detects a retry loop by counting the node's connection attempts while its clock stays at the time `at`. */
  tries: { readonly at: number; count: number };
};

/**
 * Checks the invariants of gossip broadcast for Plumtree, flooding and fan-out gossip. Fan-out gossip reaches
 * other nodes only with some probability, so agreement is not checked for it.
 */
export class GossipChecker extends BroadcastChecker<GossipState, GossipMessage> {
  readonly invariants = defineInvariants(descriptions);
  private readonly options: GossipOptions;
  private readonly records = new Map<NodeId, IncarnationRecord>();
  private readonly overlay = new OverlayChecker();
  private readonly tree = new SpanningTreeChecker();

  constructor(nodes: readonly NodeId[], options: GossipOptions) {
    super(nodes, false);
    this.options = options;
  }

  override afterCrash(node: NodeId): void {
    super.afterCrash(node);
    this.records.delete(node);
    this.overlay.afterCrash(node);
    this.tree.afterCrash(node);
  }

  protected checkStep(
    node: NodeId,
    state: GossipState,
    event: ProcessEvent<GossipMessage>,
    effects: readonly Effect<GossipMessage>[],
  ): Violation | null {
    const record = this.recordOf(node);
    if (event.type === 'persisted') record.durable = record.claimed;
    const reason =
      this.checkEffects(node, record, effects) ??
      checkConnectAttempts(record, event.now, effects) ??
      checkBounds(state) ??
      (state.kind === 'overlay' ? checkOverlay(state) : null);
    if (state.kind === 'overlay') {
      this.overlay.afterStep(node, state, event, effects);
      this.tree.afterStep(node, state, event, effects);
    }
    const { order } = state.store;
    if (
      order.length !== record.storedKeys.length ||
      order[0] !== record.storedKeys[0] ||
      order.at(-1) !== record.storedKeys.at(-1)
    )
      record.storedKeys = [...order];
    return reason === null ? null : { node, ...reason };
  }

  atQuiescence(remaining: readonly NodeId[]): Violation | null {
    if (this.options.variant === 'fan-out') return null;
    const open = this.overlay.checkAtQuiescence(remaining) ?? this.checkAgreement(remaining);
    if (open !== null || this.options.variant === 'flooding') return open;
    this.tree.markQuiescent();
    return this.tree.checkAtQuiescence(remaining);
  }

  private recordOf(node: NodeId): IncarnationRecord {
    let record = this.records.get(node);
    if (record === undefined) {
      record = {
        claimed: 0,
        durable: 0,
        last: new Map(),
        givenUp: new Map(),
        storedKeys: [],
        tries: { at: 0, count: 0 },
      };
      this.records.set(node, record);
    }
    return record;
  }

  private checkEffects(
    node: NodeId,
    record: IncarnationRecord,
    effects: readonly Effect<GossipMessage>[],
  ): InvariantFinding | null {
    let taken = 0;
    let own = 0;
    for (const effect of effects) {
      if (effect.type === 'persist') {
        for (const op of effect.ops) if (op.kind === 'set') record.claimed = Number(op.value);
      }
      if (effect.type === 'reply') taken += 1;
      if (effect.type === 'note' && effect.code === 'gap-abandoned') recordSkippedGap(record, effect.data);
      if (effect.type === 'send' && effect.message.type === 'gossip') {
        const { origin, originIncarnation } = effect.message.message;
        if (origin === node && originIncarnation > record.durable && originIncarnation >= record.claimed)
          return finding(
            'durable-incarnation',
            `it sends a broadcast before incarnation ${originIncarnation} is durable`,
          );
      }
      if (effect.type !== 'indicate' || !isDeliveredBroadcast(effect.output)) continue;
      const { output } = effect;
      if (output.origin === node && output.originIncarnation === record.claimed) {
        own += 1;
        if (record.durable < record.claimed)
          return finding(
            'durable-incarnation',
            `it delivers its own ${formatBroadcastId(output)} before the incarnation is durable`,
          );
      }
      const order = this.options.fifo ? checkFifo(record, output) : null;
      if (order !== null) return order;
    }
    return own < taken
      ? finding('validity', `it accepted ${taken} broadcasts but delivered only ${own} of them`)
      : null;
  }

  /**
   * Checks agreement: each node must have delivered every message that its neighbours store. Messages that
   * FIFO delivery has skipped are exempt. The check needs anti-entropy, because missed messages may otherwise
   * never be recovered.
   */
  private checkAgreement(remaining: readonly NodeId[]): Violation | null {
    if (this.options.antiEntropyMs === 0) return null;
    for (const node of remaining) {
      const { delivered, crashCount: record } = this.memberOf(node);
      for (const at of this.overlay.neighboursOf(node)) {
        for (const key of this.recordOf(at).storedKeys) {
          const name = key.replaceAll(' ', '/');
          if (delivered.get(name) === record || this.hasGivenUp(node, key)) continue;
          return {
            invariant: 'agreement',
            node,
            reason: `it has not delivered ${name}, which its neighbour ${at} stores`,
          };
        }
      }
    }
    return null;
  }

  private hasGivenUp(node: NodeId, key: string): boolean {
    if (!this.options.fifo) return false;
    const [origin = '', incarnation, sequence] = key.split(' ');
    const stream = getStreamKey({ origin, originIncarnation: Number(incarnation) });
    return rangesContain(this.recordOf(node).givenUp.get(stream) ?? [], Number(sequence));
  }
}

type InvariantFinding = { readonly invariant: InvariantName; readonly reason: string };

function finding(invariant: InvariantName, reason: string): InvariantFinding {
  return { invariant, reason };
}

function recordSkippedGap(record: IncarnationRecord, data: { readonly [key: string]: unknown }): void {
  const { origin, originIncarnation, from, to } = data;
  const stream = getStreamKey({ origin: String(origin), originIncarnation: Number(originIncarnation) });
  const ranges = record.givenUp.get(stream) ?? [];
  ranges.push([Number(from), Number(to)]);
  ranges.sort(([a], [b]) => a - b);
  record.givenUp.set(stream, ranges);
}

function checkConnectAttempts(
  record: IncarnationRecord,
  now: number,
  effects: readonly Effect<GossipMessage>[],
): InvariantFinding | null {
  if (record.tries.at !== now) record.tries = { at: now, count: 0 };
  record.tries.count += effects.filter(({ type }) => type === 'connect').length;
  return record.tries.count <= maxConnectAttempts
    ? null
    : finding('bounded-connect-attempts', `it has requested ${record.tries.count} links at once`);
}

function checkFifo(
  record: IncarnationRecord,
  { origin, originIncarnation, sequence }: { origin: NodeId; originIncarnation: number; sequence: number },
): InvariantFinding | null {
  const stream = getStreamKey({ origin, originIncarnation });
  const last = record.last.get(stream) ?? 0;
  record.last.set(stream, sequence);
  const givenUp: ReadonlyIntegerRangeSet = record.givenUp.get(stream) ?? [];
  let next = last + 1;
  while (next < sequence && rangesContain(givenUp, next)) next += 1;
  if (next === sequence) return null;
  return finding('fifo', `it delivers ${sequence} of ${stream} after ${last}`);
}

function checkBounds({ store, options }: GossipState): InvariantFinding | null {
  const sizes: readonly (readonly [what: string, size: number, max: number])[] = [
    ['stored messages', store.order.length, options.storedMessagesMax],
    ['stored bytes', store.storedBytes, options.storedBytesMax],
    ['held messages', store.heldCount, maxOutOfOrderMessages],
    [
      'incarnations of an origin',
      Math.max(0, ...Object.values(store.incarnations).map((incarnations) => incarnations.length)),
      maxIncarnationsPerOrigin,
    ],
    [
      'ranges',
      Math.max(0, ...Object.values(store.streams).map(({ ranges }) => ranges.length)),
      maxRangesPerStream,
    ],
  ];
  return checkSizes('stores-bounded', sizes);
}

function checkSizes(
  invariant: InvariantName,
  sizes: readonly (readonly [what: string, size: number, max: number])[],
): InvariantFinding | null {
  const beyond = sizes.find(([, size, max]) => size > max);
  return beyond === undefined
    ? null
    : finding(invariant, `it has ${beyond[1]} ${beyond[0]}, but the limit is ${beyond[2]}`);
}

/** Checks the overlay invariants that must hold at a node after every step. */
function checkOverlay({ self, membership, tree, options }: OverlayNodeState): InvariantFinding | null {
  const active = membership.active.map(({ node }) => node);
  const { passive, lost, requests } = membership;
  const both = [...active, ...passive];
  if (new Set(both).size < both.length || both.includes(self))
    return finding('views-disjoint', `active ${active.join(' ')}, passive ${passive.join(' ')}`);
  const links = [...tree.eager, ...tree.lazy];
  const isPartition = new Set(links).size === links.length && links.length === active.length;
  if (!isPartition || !active.every((node) => links.includes(node)))
    return finding(
      'tree-on-active-view',
      `eager ${tree.eager.join(' ')}, lazy ${tree.lazy.join(' ')}, active ${active.join(' ')}`,
    );
  return (
    checkSizes('views-capped', [
      ['neighbours', active.length, options.activeViewMax],
      ['in its passive view', passive.length, options.passiveViewMax],
    ]) ??
    checkSizes('stores-bounded', [
      ['lost peers', lost.length, maxRememberedFailedPeers],
      ['contacts tried', membership.tried.length, maxJoinAttempts],
      ['requests', requests.length, maxNeighbourRequests],
      ['missing messages', tree.missingCount, maxMissingMessages],
      ['links wanted', membership.wanted.length, options.activeViewMax + maxNeighbourRequests],
    ])
  );
}
