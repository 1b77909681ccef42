import {
  broadcastName,
  type Effect,
  isDelivery,
  type NodeId,
  type ProcessEvent,
  rulesOf,
  type Violation,
} from '../../core/index.js';
import { BroadcastChecker, sharedSentences } from '../common/checker.js';
import { heldMax, incarnationsMax, lostMax, missingMax, rangesMax, requestsMax, triedMax } from './limits.js';
import { type GossipMessage, streamKey } from './messages.js';
import type { GossipOptions } from './options.js';
import { OverlayWatch } from './overlay-watch.js';
import { contains, type ReadonlyRanges } from './receipt/ranges.js';
import type { GossipState, OverlayState } from './state.js';
import { TreeWatch } from './tree-watch.js';

const sentences = {
  ...sharedSentences,
  'no-duplication': 'No node delivers a broadcast twice in one incarnation.',
  validity: 'A node that accepts a broadcast delivers it locally at once.',
  'durable-incarnation': 'An incarnation number is durable before any broadcast uses it.',
  fifo: 'With the fifo option, broadcasts from one incarnation of an origin are delivered in order, and skipped only after their gap is abandoned.',
  'views-disjoint': 'The active and passive views are disjoint, have no duplicates, and never contain the node itself.',
  'views-capped': 'Neither view exceeds its maximum size.',
  'tree-on-active-view': 'The eager and lazy peers are disjoint and together form the active view.',
  'stores-bounded': 'Every collection that a node keeps stays within its limit.',
  'few-tries': 'A node that reaches no peers makes a limited number of connection attempts and retries later.',
  agreement: 'At quiescence, every message that a node still stores has been delivered by all its neighbours.',
  symmetry: 'At quiescence, active views are symmetric and contain only running nodes.',
  connectivity: 'At quiescence, the active views connect all nodes.',
  'spanning-tree':
    'After an undisturbed broadcast, the eager links form a spanning tree.',
} as const;

type Rule = keyof typeof sentences;

/**
 * Maximum number of connection attempts by one node at one instant. A full passive view and some contacts may
 * all fail in a row.
 */
const triesMax = 512;

/** The checker's record of a node since its last start. */
type Life = {
  /** The incarnation number that is being written. `durable` is the one already on disk. */
  claimed: number;
  durable: number;
  /** With the `fifo` option, the last delivered sequence number of each stream. */
  readonly last: Map<string, number>;
  /** The abandoned ranges of sequence numbers, by stream. */
  readonly givenUp: Map<string, [number, number][]>;
  /** The keys of the messages that the node stores. */
  kept: readonly string[];
  /** The number of connection attempts that the node has made at local time `at`. */
  tries: { readonly at: number; count: number };
};

/**
 * Checks the invariants of each gossip variant. Fan-out gossip reaches other nodes only with some
 * probability, so agreement is not checked for it.
 */
export class GossipChecker extends BroadcastChecker<GossipState, GossipMessage> {
  readonly rules = rulesOf(sentences);
  readonly #options: GossipOptions;
  readonly #lives = new Map<NodeId, Life>();
  readonly #overlay = new OverlayWatch();
  readonly #tree = new TreeWatch();

  constructor(nodes: readonly NodeId[], options: GossipOptions) {
    super(nodes, false);
    this.#options = options;
  }

  override afterCrash(node: NodeId): void {
    super.afterCrash(node);
    this.#lives.delete(node);
    this.#overlay.crashed(node);
    this.#tree.crashed(node);
  }

  protected checkStep(
    node: NodeId,
    state: GossipState,
    event: ProcessEvent<GossipMessage>,
    effects: readonly Effect<GossipMessage>[],
  ): Violation | null {
    const life = this.#lifeOf(node);
    if (event.type === 'persisted') life.durable = life.claimed;
    const why =
      this.#checkEffects(node, life, effects) ??
      triesWithoutEnd(life, event.now, effects) ??
      boundsBroken(state) ??
      (state.kind === 'overlay' ? overlayBroken(state) : null);
    if (state.kind === 'overlay') {
      this.#overlay.see(node, state, event, effects);
      this.#tree.see(node, state, event, effects);
    }
    const { order } = state.receipt;
    if (order.length !== life.kept.length || order[0] !== life.kept[0] || order.at(-1) !== life.kept.at(-1))
      life.kept = [...order];
    return why === null ? null : { node, ...why };
  }

  protected judge(remaining: readonly NodeId[]): Violation | null {
    if (this.#options.variant === 'fan-out') return null;
    const open = this.#overlay.judge(remaining) ?? this.#judgeAgreement(remaining);
    if (open !== null || this.#options.variant === 'flooding') return open;
    this.#tree.quiet();
    return this.#tree.judge(remaining);
  }

  #lifeOf(node: NodeId): Life {
    let life = this.#lives.get(node);
    if (life === undefined) {
      life = {
        claimed: 0,
        durable: 0,
        last: new Map(),
        givenUp: new Map(),
        kept: [],
        tries: { at: 0, count: 0 },
      };
      this.#lives.set(node, life);
    }
    return life;
  }

  #checkEffects(node: NodeId, life: Life, effects: readonly Effect<GossipMessage>[]): Broken | null {
    let taken = 0;
    let own = 0;
    for (const effect of effects) {
      if (effect.type === 'persist') {
        for (const op of effect.ops) if (op.kind === 'set') life.claimed = Number(op.value);
      }
      if (effect.type === 'reply') taken += 1;
      if (effect.type === 'note' && effect.code === 'gap-given-up') giveUp(life, effect.data);
      if (effect.type === 'send' && effect.message.type === 'gossip') {
        const { origin, incarnation } = effect.message.message;
        if (origin === node && incarnation > life.durable && incarnation >= life.claimed)
          return broken('durable-incarnation', `it sends a broadcast before incarnation ${incarnation} is durable`);
      }
      if (effect.type !== 'indicate' || !isDelivery(effect.output)) continue;
      const { output } = effect;
      if (output.origin === node && output.incarnation === life.claimed) {
        own += 1;
        if (life.durable < life.claimed)
          return broken('durable-incarnation', `it delivers its own ${broadcastName(output)} before the incarnation is durable`);
      }
      const order = this.#options.fifo ? outOfOrder(life, output) : null;
      if (order !== null) return order;
    }
    return own < taken ? broken('validity', `it accepted ${taken} broadcasts but delivered only ${own} of them`) : null;
  }

  /**
   * Checks that each node has delivered every message that a neighbour stores, unless it abandoned the gap
   * under the `fifo` option. The check is skipped without anti-entropy, because nothing else recovers a
   * message that both push and announcements missed.
   */
  #judgeAgreement(remaining: readonly NodeId[]): Violation | null {
    if (this.#options.antiEntropyMs === 0) return null;
    for (const node of remaining) {
      const { delivered, life } = this.memberOf(node);
      for (const at of this.#overlay.neighboursOf(node)) {
        for (const key of this.#lifeOf(at).kept) {
          const name = key.replaceAll(' ', '/');
          if (delivered.get(name) === life || this.#hasGivenUp(node, key)) continue;
          return {
            rule: 'agreement',
            node,
            why: `it has not delivered ${name}, which its neighbour ${at} stores`,
          };
        }
      }
    }
    return null;
  }

  #hasGivenUp(node: NodeId, key: string): boolean {
    if (!this.#options.fifo) return false;
    const [origin = '', incarnation, sequence] = key.split(' ');
    const stream = streamKey({ origin, incarnation: Number(incarnation) });
    return contains(this.#lifeOf(node).givenUp.get(stream) ?? [], Number(sequence));
  }
}

type Broken = { readonly rule: Rule; readonly why: string };

function broken(rule: Rule, why: string): Broken {
  return { rule, why };
}

function giveUp(life: Life, data: { readonly [key: string]: unknown }): void {
  const { origin, incarnation, from, to } = data;
  const stream = streamKey({ origin: String(origin), incarnation: Number(incarnation) });
  const ranges = life.givenUp.get(stream) ?? [];
  ranges.push([Number(from), Number(to)]);
  ranges.sort(([a], [b]) => a - b);
  life.givenUp.set(stream, ranges);
}

function triesWithoutEnd(life: Life, now: number, effects: readonly Effect<GossipMessage>[]): Broken | null {
  if (life.tries.at !== now) life.tries = { at: now, count: 0 };
  life.tries.count += effects.filter(({ type }) => type === 'connect').length;
  return life.tries.count <= triesMax
    ? null
    : broken('few-tries', `it has requested ${life.tries.count} links at once`);
}

function outOfOrder(
  life: Life,
  { origin, incarnation, sequence }: { origin: NodeId; incarnation: number; sequence: number },
): Broken | null {
  const stream = streamKey({ origin, incarnation });
  const last = life.last.get(stream) ?? 0;
  life.last.set(stream, sequence);
  const givenUp: ReadonlyRanges = life.givenUp.get(stream) ?? [];
  let next = last + 1;
  while (next < sequence && contains(givenUp, next)) next += 1;
  if (next === sequence) return null;
  return broken('fifo', `it delivers ${sequence} of ${stream} after ${last}`);
}

function boundsBroken({ receipt, options }: GossipState): Broken | null {
  const sizes: readonly (readonly [what: string, size: number, max: number])[] = [
    ['stored messages', receipt.order.length, options.storedMessagesMax],
    ['stored bytes', receipt.storedBytes, options.storedBytesMax],
    ['held messages', receipt.heldCount, heldMax],
    [
      'incarnations of an origin',
      Math.max(0, ...Object.values(receipt.lives).map((lives) => lives.length)),
      incarnationsMax,
    ],
    ['ranges', Math.max(0, ...Object.values(receipt.streams).map(({ ranges }) => ranges.length)), rangesMax],
  ];
  return tooMany('stores-bounded', sizes);
}

function tooMany(
  rule: Rule,
  sizes: readonly (readonly [what: string, size: number, max: number])[],
): Broken | null {
  const beyond = sizes.find(([, size, max]) => size > max);
  return beyond === undefined ? null : broken(rule, `it has ${beyond[1]} ${beyond[0]}, but the limit is ${beyond[2]}`);
}

/** Checks the overlay invariants that must hold at a node after every step. */
function overlayBroken({ self, membership, tree, options }: OverlayState): Broken | null {
  const active = membership.active.map(({ node }) => node);
  const { passive, lost, requests } = membership;
  const both = [...active, ...passive];
  if (new Set(both).size < both.length || both.includes(self))
    return broken('views-disjoint', `active ${active.join(' ')}, passive ${passive.join(' ')}`);
  const links = [...tree.eager, ...tree.lazy];
  const isPartition = new Set(links).size === links.length && links.length === active.length;
  if (!isPartition || !active.every((node) => links.includes(node)))
    return broken(
      'tree-on-active-view',
      `eager ${tree.eager.join(' ')}, lazy ${tree.lazy.join(' ')}, active ${active.join(' ')}`,
    );
  return (
    tooMany('views-capped', [
      ['neighbours', active.length, options.activeViewMax],
      ['in its passive view', passive.length, options.passiveViewMax],
    ]) ??
    tooMany('stores-bounded', [
      ['lost peers', lost.length, lostMax],
      ['contacts tried', membership.tried.length, triedMax],
      ['requests', requests.length, requestsMax],
      ['missing messages', tree.missingCount, missingMax],
      ['links wanted', membership.wanted.length, options.activeViewMax + requestsMax],
    ])
  );
}
