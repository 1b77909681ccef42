import { type NodeId, nextBoolean, nextInt, seedRandom } from '@quorate/protocols/core';
import type { MessageMutator, MutationContext, MutationKind } from './message-mutator.js';
import type { AdversarySpec, SimulatorStrategy } from './strategies.js';

export type ByzantineAdversaryOptions = {
  readonly self: NodeId;
  readonly voters: readonly NodeId[];
  readonly spec: AdversarySpec;
  /** The protocol's message mutator. Without one, messages can only be dropped. */
  readonly mutator: MessageMutator<unknown> | undefined;
  /**
   * This node's random seed. Choices on which colluding nodes must agree are derived from their shared `plan`
   * number instead.
   */
  readonly seed: number;
  /** See `MutationContext.isUnbatched`. */
  readonly isUnbatched?: boolean;
};

/**
 * Makes a node Byzantine by altering or dropping the messages that its correct protocol code sends.
 * Messages are altered before they are signed, so they carry the node's valid signature. The behaviour is
 * deterministic.
 *
 * The configured strategies form a pipeline, in which each receives the output of the previous one.
 */
export class ByzantineAdversary {
  private readonly options: ByzantineAdversaryOptions;
  private context: MutationContext<unknown>;
  /** The half of the non-colluding voters that receives altered messages. All colluders choose the same half. */
  private targets: ReadonlySet<NodeId> = new Set();

  constructor(options: ByzantineAdversaryOptions) {
    const { self, voters, spec, seed, isUnbatched = false } = options;
    this.options = options;
    this.context = {
      self,
      voters,
      isColluding: spec.strategies.includes('colluding'),
      isUnbatched,
      random: seedRandom(seed, 'liar'),
      reorderedDigests: new Map(),
      savedMessages: new Map(),
    };
    this.chooseTargets(voters);
  }

  /** Chooses the targets among the current voters, which a membership change can replace. */
  chooseTargets(voters: readonly NodeId[]): void {
    const { spec } = this.options;
    const others = voters.filter((voter) => !spec.colluders.includes(voter));
    const isOdd = nextInt(seedRandom(spec.plan, 'sides'), 0, 1);
    this.targets = new Set(others.filter((_voter, i) => i % 2 === isOdd));
  }

  /** Returns the messages to send to `to` in place of the process's outgoing message. `state` is the process's. */
  interceptSend(to: NodeId, message: unknown, state?: unknown): readonly unknown[] {
    this.observe(message, state);
    let outgoing = [message];
    for (const strategy of this.options.spec.strategies)
      outgoing = outgoing.flatMap((each) => this.applyStrategy(strategy, to, each));
    return outgoing;
  }

  /** Records a message, sent or received, for use in later mutations. */
  observe(message: unknown, state?: unknown): void {
    this.context = { ...this.context, state };
    this.options.mutator?.recordProposal?.(message, this.context);
  }

  private applyStrategy(
    strategy: SimulatorStrategy | 'manual',
    to: NodeId,
    message: unknown,
  ): readonly unknown[] {
    switch (strategy) {
      case 'silent':
        return [];
      case 'equivocating':
        return [this.equivocate(to, message)];
      case 'forge-votes':
        return [message, ...this.impersonateOthers(message)];
      case 'colluding':
        return this.collude(to, message);
      case 'manual':
        return this.isChosenByPlayer(message) ? [] : [message];
      case 'corrupt-digest':
        return [
          this.corrupt(message, nextBoolean(this.context.random, 2 / 3) ? 'alter-digest' : 'alter-sequence'),
        ];
      case 'corrupt-view-change':
        return [this.corrupt(message, 'omit')];
      case 'corrupt-checkpoint':
        return [this.corrupt(message, 'alter-state')];
      case 'corrupt-replies':
        return [this.corrupt(message, 'alter-result')];
    }
  }

  /** Returns whether `ManualAdversary` replaces this message with the player's choice. */
  private isChosenByPlayer(message: unknown): boolean {
    const { mutator, spec } = this.options;
    return spec.play !== undefined && mutator?.manual?.isWithheld(message, spec.play) === true;
  }

  private equivocate(to: NodeId, message: unknown): unknown {
    const { mutator } = this.options;
    if (!(mutator?.isCopyAltered?.(message, this.context) ?? this.targets.has(to))) return message;
    return mutator?.equivocate(message, this.context) ?? message;
  }

  private corrupt(message: unknown, mutation: MutationKind): unknown {
    return this.options.mutator?.corrupt?.(message, mutation, this.context) ?? message;
  }

  /** Returns a forged copy of the message in the name of every other voter. */
  private impersonateOthers(message: unknown): readonly unknown[] {
    const { mutator, voters, self } = this.options;
    return voters
      .filter((voter) => voter !== self)
      .flatMap((voter) => mutator?.impersonate?.(message, voter, this.context) ?? []);
  }

  /**
   * Implements collusion between Byzantine nodes. Under a correct leader, the colluders withhold proposals
   * and votes in order to force a leader change. Once a colluder leads, they show each half of the correct
   * nodes a different proposal, and vote for both.
   */
  private collude(to: NodeId, message: unknown): readonly unknown[] {
    const { mutator, spec, voters } = this.options;
    const proposer = mutator?.findProposer?.(message, voters) ?? null;
    if (proposer === null) return [message];
    return spec.colluders.includes(proposer) ? [this.equivocate(to, message)] : [];
  }
}
