import {
  type Forgery,
  forgetOldest,
  type InstanceName,
  type LiarContext,
  type Lie,
  type NodeId,
  nextChance,
  nextFloat,
  nextInt,
  pick,
  type RandomState,
  seedRandom,
  serverInstance,
} from '../core/index.js';
import { type LiarSpec, type Strategy, strategiesIn } from './strategies.js';

/**
 * A message that a Byzantine node sends in place of the original, with an extra delay in milliseconds of
 * cluster time.
 */
export type Uttered = { readonly message: unknown; readonly afterMs: number };
/** An extra message that a Byzantine node sends in reaction to a received one. */
export type Remark = Uttered & { readonly to: NodeId };

export type LiarOptions = {
  readonly self: NodeId;
  readonly voters: readonly NodeId[];
  readonly spec: LiarSpec;
  /**
   * The protocol's message mutator. If it is null, messages can be dropped, delayed or replayed but not
   * altered.
   */
  readonly forgery: Forgery<unknown> | null;
  /** Random seed of this node. Decisions that colluders share are derived from the plan instead. */
  readonly seed: number;
};

const delayMaxMs = 2_000;
const remembered = 64;
const votesMax = 4_096;
const replayChance = 0.3;

/**
 * Makes a node Byzantine by intercepting messages between its correct process and its signer. Altered
 * messages are therefore signed with the node's own key only. The behaviour is deterministic for a given
 * seed, plan and message sequence.
 *
 * Strategies form a pipeline: each receives the output of the previous one, and delays add up. For example,
 * `equivocating` followed by `delaying` delays both versions, and `silent` leaves nothing for later
 * strategies. A message that a strategy injects passes only through the strategies after it.
 */
export class Liar {
  readonly #options: LiarOptions & { readonly forgery: Forgery<unknown> };
  readonly #context: LiarContext<unknown>;
  readonly #random: RandomState;
  /** The strategies from which the `random` strategy picks one for each message. */
  readonly #sober: readonly Strategy[];
  /**
   * The half of the non-colluding voters that receives altered messages. All colluders choose the same half.
   */
  readonly #side: ReadonlySet<NodeId>;
  /** Recently sent messages by target instance, for the `replay` strategy. */
  readonly #past = new Map<InstanceName, unknown[]>();
  /**
   * The injected votes as JSON, newest last. Each is sent only once, because two `vote-for-all` nodes would
   * otherwise answer each other forever.
   */
  readonly #added = new Set<string>();

  constructor(options: LiarOptions) {
    const { self, voters, spec, seed } = options;
    this.#options = { ...options, forgery: options.forgery ?? truthful };
    this.#random = seedRandom(seed, 'liar');
    this.#sober = strategiesIn(options.forgery ?? undefined).filter(
      (strategy) => strategy !== 'random' && strategy !== 'colluding',
    );
    const isColluding = spec.strategies.includes('colluding');
    this.#context = {
      self,
      voters,
      isColluding,
      random: this.#random,
      otherOrders: new Map(),
      kept: new Map(),
    };
    const others = voters.filter((voter) => !spec.club.includes(voter));
    const isOdd = nextInt(seedRandom(spec.plan, 'sides'), 0, 1);
    this.#side = new Set(others.filter((_voter, i) => i % 2 === isOdd));
  }

  /** Returns the messages to send to `to` in place of the process's outgoing message. */
  say(to: NodeId, target: InstanceName, message: unknown): readonly Uttered[] {
    const { forgery, spec } = this.#options;
    forgery.learn(message, this.#context);
    return this.#pass(spec.strategies, to, target, message);
  }

  /**
   * Returns the message to send in place of a snapshot announcement, or null to drop it with its snapshot.
   * There is only one snapshot, so the announcement is never duplicated.
   */
  hand(to: NodeId, target: InstanceName, announcement: unknown): Uttered | null {
    // Use a separate replay history, because an announcement replayed without its snapshot is meaningless.
    return this.say(to, `${target} snapshots`, announcement)[0] ?? null;
  }

  /** Returns the extra messages that the node injects when it receives `message`. */
  hear(message: unknown): readonly Remark[] {
    const { forgery, spec, voters, self } = this.#options;
    forgery.learn(message, this.#context);
    return spec.strategies.flatMap((strategy, i) => {
      const isTalkative =
        strategy === 'vote-for-all' || (strategy === 'random' && nextChance(this.#random, 0.1));
      if (!isTalkative) return [];
      const behind = spec.strategies.slice(i + 1);
      const votes = forgery.agree(message, this.#context).filter((vote) => this.#isNew(vote));
      const others = voters.filter((to) => to !== self);
      return votes.flatMap((vote) =>
        others.flatMap((to) =>
          this.#pass(behind, to, serverInstance, vote).map((uttered) => ({ to, ...uttered })),
        ),
      );
    });
  }

  /** Passes a message through the given strategies in order. */
  #pass(among: readonly Strategy[], to: NodeId, target: InstanceName, message: unknown): readonly Uttered[] {
    let said = now(message);
    for (const each of among) {
      said = said.flatMap((before) => {
        const strategy = each === 'random' ? pick(this.#random, this.#sober) : each;
        const after = this.#sayAs(strategy, to, target, before.message);
        return after.map((uttered) => ({ ...uttered, afterMs: before.afterMs + uttered.afterMs }));
      });
    }
    return said;
  }

  #isNew(vote: unknown): boolean {
    const text = JSON.stringify(vote);
    if (this.#added.has(text)) return false;
    this.#added.add(text);
    forgetOldest(this.#added, votesMax);
    return true;
  }

  #sayAs(strategy: Strategy, to: NodeId, target: InstanceName, message: unknown): readonly Uttered[] {
    const { kind } = this.#options.forgery.wordOf(message, this.#options.voters);
    switch (strategy) {
      case 'silent':
        return [];
      case 'delaying':
        return [{ message, afterMs: nextFloat(this.#random) * delayMaxMs }];
      case 'equivocating':
        return this.#side.has(to) ? this.#lie(message, 'other-order') : now(message);
      case 'corrupt-digest':
        return this.#lie(
          message,
          pick(this.#random, ['other-digest', 'other-digest', 'other-sequence'] as const),
        );
      case 'vote-for-all':
        return now(message);
      case 'forge-votes':
        return this.#asOthers(message);
      case 'replay':
        return this.#replay(target, message);
      case 'lie-in-view-change':
        return kind === 'view-change' || kind === 'new-view' ? this.#lie(message, 'left-out') : now(message);
      case 'lie-in-checkpoint':
        return this.#lie(message, 'other-state');
      case 'lie-to-clients':
        return this.#lie(message, 'other-result');
      case 'targeted':
        return this.#side.has(to) ? this.#target(message) : now(message);
      case 'colluding':
        return this.#collude(to, message);
      case 'random':
        return now(message);
    }
  }

  /** Applies the mutation if it fits the message, and otherwise leaves the message unchanged. */
  #lie(message: unknown, lie: Lie): readonly Uttered[] {
    return now(this.#options.forgery.forge(message, lie, this.#context) ?? message);
  }

  /** Drops or corrupts a message to a targeted node. */
  #target(message: unknown): readonly Uttered[] {
    if (nextChance(this.#random, 0.5)) return [];
    return this.#lie(
      message,
      pick(this.#random, ['other-digest', 'other-order', 'other-result', 'other-state'] as const),
    );
  }

  /** Returns the message together with a forged copy in the name of every other voter. */
  #asOthers(message: unknown): readonly Uttered[] {
    const { forgery, voters, self } = this.#options;
    const forged = voters
      .filter((voter) => voter !== self)
      .flatMap((voter) => forgery.impersonate(message, voter, this.#context) ?? []);
    return [message, ...forged].map((each) => ({ message: each, afterMs: 0 }));
  }

  #replay(target: InstanceName, message: unknown): readonly Uttered[] {
    const past = this.#past.get(target) ?? [];
    this.#past.set(target, past);
    const again = past.length > 0 && nextChance(this.#random, replayChance) ? [pick(this.#random, past)] : [];
    past.push(message);
    if (past.length > remembered) past.shift();
    return [message, ...again].map((each) => ({ message: each, afterMs: 0 }));
  }

  /**
   * Withholds proposals and votes unless the leader is a colluder. With more colluders than the protocol
   * tolerates, this forces one of them to become leader. The colluders then show each half of the other nodes
   * a different order of the same requests, and vote for both.
   */
  #collude(to: NodeId, message: unknown): readonly Uttered[] {
    const { forgery, spec, voters } = this.#options;
    const { kind, leader } = forgery.wordOf(message, voters);
    if (kind !== 'proposal' && kind !== 'vote') return now(message);
    if (leader !== null && !spec.club.includes(leader)) return [];
    return this.#side.has(to) ? this.#lie(message, 'other-order') : now(message);
  }
}

/** The mutator for protocols that define none. It never alters a message. */
const truthful: Forgery<unknown> = {
  wordOf: () => ({ kind: 'other', leader: null }),
  learn: () => undefined,
  forge: () => null,
  agree: () => [],
  impersonate: () => null,
};

function now(message: unknown): readonly Uttered[] {
  return [{ message, afterMs: 0 }];
}
