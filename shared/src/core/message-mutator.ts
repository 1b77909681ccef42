import type { NodeId } from './ids.js';
import { nextInt, pickRandom, type RandomState } from './random.js';

/**
 * The Byzantine strategies that need protocol-specific message mutation. Withholding, delaying and replaying
 * messages work for any protocol and are not listed.
 */
export const mutationStrategies = [
  'equivocating',
  'corrupt-digest',
  'vote-for-all',
  'forge-votes',
  'corrupt-view-change',
  'corrupt-checkpoint',
  'corrupt-replies',
  'colluding',
] as const;
export type MutationStrategy = (typeof mutationStrategies)[number];

/** The mutation strategies that apply to protocols without signatures, whose nodes trust each other. */
export const unsignedMutationStrategies: readonly MutationStrategy[] = [
  'equivocating',
  'corrupt-digest',
  'vote-for-all',
  'corrupt-view-change',
  'corrupt-replies',
  'colluding',
];

/**
 * The protocol-independent classification of a message, from which a Byzantine strategy decides how to mutate
 * it.
 */
export type MessageClassification = {
  readonly kind: 'proposal' | 'vote' | 'view-change' | 'new-view' | 'checkpoint' | 'reply' | 'other';
  /** The leader of the epoch that the message refers to, or null if it refers to no epoch. */
  readonly leader: NodeId | null;
};

/**
 * The ways in which a Byzantine node can mutate a message.
 *
 * - `reorder`: reorders the proposed requests, or votes for the reordered proposal.
 * - `alter-digest`, `alter-sequence`: changes the digest or the sequence number.
 * - `omit`: omits information that the message should report.
 * - `alter-state`, `alter-result`: reports a false state or execution result.
 */
export type MutationKind =
  | 'reorder'
  | 'alter-digest'
  | 'alter-sequence'
  | 'omit'
  | 'alter-state'
  | 'alter-result';

export type MutationContext<Message = never> = {
  readonly self: NodeId;
  readonly voters: readonly NodeId[];
  readonly random: RandomState;
  /**
   * True if this node colludes with other Byzantine nodes, which must all forge the same proposal. The
   * forgery may then depend only on the original proposal, not on `savedMessages`.
   */
  readonly isColluding?: boolean;
  /**
   * Maps each proposal seen so far, by a protocol-specific key, to the digest that it has once its requests
   * are reordered.
   */
  readonly reorderedDigests: Map<string, string>;
  /**
   * Messages that the Byzantine node has saved to reuse as misleading evidence, by protocol-specific keys.
   */
  readonly savedMessages: Map<string, Message>;
};

/**
 * Mutates one protocol's messages on behalf of a Byzantine node. The node's own statements are left unsigned,
 * and its runtime signs them as usual. Other nodes' statements can be relayed, or fabricated without a valid
 * signature. All randomness comes from the context, so colluders with the same seed produce the same
 * mutations.
 */
export interface MessageMutator<Message> {
  /**
   * The strategies that this protocol supports. Others are neither offered nor accepted. Defaults to all
   * strategies.
   */
  readonly strategies?: readonly MutationStrategy[];
  classify(message: Message, voters: readonly NodeId[]): MessageClassification;
  /** Records a proposal, sent or received, for use in later mutations. */
  recordProposal(message: Message, context: MutationContext<Message>): void;
  /** Returns a mutated copy of the message, or null if this kind of mutation does not apply to it. */
  mutate(message: Message, mutation: MutationKind, context: MutationContext<Message>): Message | null;
  /** Returns votes for the proposal in `message`, whether or not the proposal is valid. */
  voteFor(message: Message, context: MutationContext<Message>): readonly Message[];
  /** Returns a copy of the message that claims to come from node `as`, without that node's signature. */
  impersonate(message: Message, as: NodeId, context: MutationContext<Message>): Message | null;
}

/** Returns a copy of `bytes` with one random bit flipped. */
export function corruptBytes(bytes: Uint8Array, random: RandomState): Uint8Array {
  const other = bytes.slice();
  const at = other.length === 0 ? 0 : nextInt(random, 0, other.length - 1);
  other[at] = (other[at] ?? 0) ^ pickRandom(random, [1, 2, 4, 8]);
  return other;
}
