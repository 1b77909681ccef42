import {
  evictOldest,
  type InstanceName,
  type MessageMutator,
  type MutationContext,
  type MutationKind,
  type NodeId,
  nextBoolean,
  nextFloat,
  nextInt,
  pickRandom,
  type RandomState,
  seedRandom,
  serverInstanceName,
} from '../core/index.js';
import {
  type ByzantineBehaviourName,
  type ByzantineSpec,
  type ByzantineStrategy,
  getSupportedStrategies,
} from './strategies.js';

/**
 * A message that a Byzantine node sends in place of the original, with an extra delay in milliseconds of
 * cluster time.
 */
export type DelayedMessage = { readonly message: unknown; readonly afterMs: number };
/** An extra message that a Byzantine node sends in reaction to a received one. */
export type InjectedMessage = DelayedMessage & { readonly to: NodeId };

export type ByzantineAdversaryOptions = {
  readonly self: NodeId;
  readonly voters: readonly NodeId[];
  readonly spec: ByzantineSpec;
  /**
   * The protocol's message mutator. If it is null, messages can be dropped, delayed or replayed but not
   * altered.
   */
  readonly mutator: MessageMutator<unknown> | null;
  /**
   * This node's random seed. Choices on which colluding nodes must agree are derived from their shared `plan`
   * number instead.
   */
  readonly seed: number;
  /** See `MutationContext.isUnbatched`. */
  readonly isUnbatched?: boolean;
  /** The last proposal that the node saw before it took on this behaviour. */
  readonly lastProposal?: unknown;
};

const maxDelayMs = 2_000;
const maxReplayHistory = 64;
const maxRememberedVotes = 4_096;
const replayChance = 0.3;

/**
 * Makes a node Byzantine by altering, dropping or delaying the messages that its correct protocol code sends.
 * Messages are altered before they are signed, so they carry the node's valid signature. The behaviour is
 * deterministic.
 *
 * The configured strategies form a pipeline, in which each receives the output of the previous one. For
 * example, `equivocating` followed by `delaying` delays both conflicting versions.
 */
export class ByzantineAdversary {
  private readonly options: ByzantineAdversaryOptions & { readonly mutator: MessageMutator<unknown> };
  private readonly context: MutationContext<unknown>;
  private readonly random: RandomState;
  /** The strategies from which the `random` strategy picks one for each message. */
  private readonly randomChoices: readonly ByzantineStrategy[];
  /**
   * The half of the non-colluding voters that receives altered messages. All colluders choose the same half.
   */
  private readonly targets: ReadonlySet<NodeId>;
  /** Recently sent messages, by the name of the destination process. The `replay` strategy resends them. */
  private readonly sentHistory = new Map<InstanceName, unknown[]>();
  /**
   * The injected votes as JSON, newest last. Each is sent only once, because two `vote-for-all` nodes would
   * otherwise answer each other forever.
   */
  private readonly injectedVotes = new Set<string>();

  constructor(options: ByzantineAdversaryOptions) {
    const { self, voters, spec, seed, isUnbatched = false, lastProposal } = options;
    this.options = { ...options, mutator: options.mutator ?? noopMutator };
    this.random = seedRandom(seed, 'liar');
    this.randomChoices = getSupportedStrategies(options.mutator ?? undefined).filter(
      (strategy) => strategy !== 'random' && strategy !== 'colluding',
    );
    const isColluding = spec.strategies.includes('colluding');
    this.context = {
      self,
      voters,
      isColluding,
      isUnbatched,
      random: this.random,
      reorderedDigests: new Map(),
      savedMessages: new Map(),
    };
    if (lastProposal !== undefined) this.options.mutator.recordProposal(lastProposal, this.context);
    const others = voters.filter((voter) => !spec.colluders.includes(voter));
    const isOdd = nextInt(seedRandom(spec.plan, 'sides'), 0, 1);
    this.targets = new Set(others.filter((_voter, i) => i % 2 === isOdd));
  }

  /** Returns the messages to send to `to` in place of the process's outgoing message. */
  interceptSend(to: NodeId, target: InstanceName, message: unknown): readonly DelayedMessage[] {
    const { mutator, spec } = this.options;
    mutator.recordProposal(message, this.context);
    return this.applyStrategies(spec.strategies, to, target, message);
  }

  /**
   * Applies the Byzantine strategies to the message that accompanies an outgoing snapshot. Returns the one
   * message to send in its place, or null to drop both it and the snapshot.
   */
  interceptSnapshot(to: NodeId, target: InstanceName, announcement: unknown): DelayedMessage | null {
    // Use a separate replay history, because an announcement replayed without its snapshot is meaningless.
    return this.interceptSend(to, `${target} snapshots`, announcement)[0] ?? null;
  }

  /** Returns the extra messages that the node injects when it receives `message`. */
  onReceive(message: unknown): readonly InjectedMessage[] {
    const { mutator, spec, voters, self } = this.options;
    mutator.recordProposal(message, this.context);
    return spec.strategies.flatMap((strategy, i) => {
      const injectsVotes =
        strategy === 'vote-for-all' || (strategy === 'random' && nextBoolean(this.random, 0.1));
      if (!injectsVotes) return [];
      const laterStrategies = spec.strategies.slice(i + 1);
      const votes = mutator.voteFor(message, this.context).filter((vote) => this.isNew(vote));
      const others = voters.filter((to) => to !== self);
      return votes.flatMap((vote) =>
        others.flatMap((to) =>
          this.applyStrategies(laterStrategies, to, serverInstanceName, vote).map((delayed) => ({
            to,
            ...delayed,
          })),
        ),
      );
    });
  }

  /** Passes a message through the given strategies in order. */
  private applyStrategies(
    among: readonly ByzantineBehaviourName[],
    to: NodeId,
    target: InstanceName,
    message: unknown,
  ): readonly DelayedMessage[] {
    let outgoing = immediately(message);
    for (const each of among) {
      outgoing = outgoing.flatMap((before) => {
        const strategy = each === 'random' ? pickRandom(this.random, this.randomChoices) : each;
        const after = this.applyStrategy(strategy, to, target, before.message);
        return after.map((delayed) => ({ ...delayed, afterMs: before.afterMs + delayed.afterMs }));
      });
    }
    return outgoing;
  }

  private isNew(vote: unknown): boolean {
    const text = JSON.stringify(vote);
    if (this.injectedVotes.has(text)) return false;
    this.injectedVotes.add(text);
    evictOldest(this.injectedVotes, maxRememberedVotes);
    return true;
  }

  private applyStrategy(
    strategy: ByzantineBehaviourName,
    to: NodeId,
    target: InstanceName,
    message: unknown,
  ): readonly DelayedMessage[] {
    const { kind } = this.options.mutator.classify(message, this.options.voters);
    switch (strategy) {
      case 'silent':
        return [];
      case 'delaying':
        return [{ message, afterMs: nextFloat(this.random) * maxDelayMs }];
      case 'equivocating':
        return this.targets.has(to) ? this.mutate(message, 'reorder') : immediately(message);
      case 'corrupt-digest':
        return this.mutate(
          message,
          pickRandom(this.random, ['alter-digest', 'alter-digest', 'alter-sequence'] as const),
        );
      case 'vote-for-all':
        return immediately(message);
      case 'forge-votes':
        return this.impersonateOthers(message);
      case 'replay':
        return this.replay(target, message);
      case 'corrupt-view-change':
        return kind === 'view-change' || kind === 'new-view'
          ? this.mutate(message, 'omit')
          : immediately(message);
      case 'corrupt-checkpoint':
        return this.mutate(message, 'alter-state');
      case 'corrupt-replies':
        return this.mutate(message, 'alter-result');
      case 'targeted':
        return this.targets.has(to) ? this.sabotage(message) : immediately(message);
      case 'colluding':
        return this.collude(to, message);
      case 'manual':
        return this.isChosenByPlayer(message) ? [] : immediately(message);
      case 'random':
        return immediately(message);
    }
  }

  /** Returns whether `ManualAdversary` replaces this message with the player's choice. */
  private isChosenByPlayer(message: unknown): boolean {
    const { mutator, spec } = this.options;
    return spec.play !== undefined && mutator.manual?.concernsSlot(message, spec.play.slot) === true;
  }

  /** Applies the mutation if it fits the message, and otherwise leaves the message unchanged. */
  private mutate(message: unknown, mutation: MutationKind): readonly DelayedMessage[] {
    return immediately(this.options.mutator.mutate(message, mutation, this.context) ?? message);
  }

  /** Drops or corrupts a message to a targeted node. */
  private sabotage(message: unknown): readonly DelayedMessage[] {
    if (nextBoolean(this.random, 0.5)) return [];
    return this.mutate(
      message,
      pickRandom(this.random, ['alter-digest', 'reorder', 'alter-result', 'alter-state'] as const),
    );
  }

  /** Returns the message together with a forged copy in the name of every other voter. */
  private impersonateOthers(message: unknown): readonly DelayedMessage[] {
    const { mutator, voters, self } = this.options;
    const forged = voters
      .filter((voter) => voter !== self)
      .flatMap((voter) => mutator.impersonate(message, voter, this.context) ?? []);
    return [message, ...forged].map((each) => ({ message: each, afterMs: 0 }));
  }

  private replay(target: InstanceName, message: unknown): readonly DelayedMessage[] {
    const past = this.sentHistory.get(target) ?? [];
    this.sentHistory.set(target, past);
    const again =
      past.length > 0 && nextBoolean(this.random, replayChance) ? [pickRandom(this.random, past)] : [];
    past.push(message);
    if (past.length > maxReplayHistory) past.shift();
    return [message, ...again].map((each) => ({ message: each, afterMs: 0 }));
  }

  /**
   * Implements collusion between Byzantine nodes. Under a correct leader, the colluders withhold proposals
   * and votes in order to force a leader change. Once a colluder leads, they show each half of the correct
   * nodes a different order of requests, and vote for both.
   */
  private collude(to: NodeId, message: unknown): readonly DelayedMessage[] {
    const { mutator, spec, voters } = this.options;
    const { kind, leader } = mutator.classify(message, voters);
    if (kind !== 'proposal' && kind !== 'vote') return immediately(message);
    if (leader !== null && !spec.colluders.includes(leader)) return [];
    return this.targets.has(to) ? this.mutate(message, 'reorder') : immediately(message);
  }
}

/** The mutator for protocols that define none. It never alters a message. */
const noopMutator: MessageMutator<unknown> = {
  classify: () => ({ kind: 'other', leader: null }),
  recordProposal: () => undefined,
  mutate: () => null,
  voteFor: () => [],
  impersonate: () => null,
};

function immediately(message: unknown): readonly DelayedMessage[] {
  return [{ message, afterMs: 0 }];
}
