import type { NodeId } from './ids.js';
import { nextInt, pickRandom, type RandomState } from './util/random.js';

/**
 * The Byzantine strategies that alter the contents of messages, and therefore need protocol-specific code.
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
   * True if this node colludes with other Byzantine nodes. All colluders must forge the same proposal, so the
   * forgery must not depend on this node's own `savedMessages`.
   */
  readonly isColluding?: boolean;
  /** True if the run has the `oneEntryPerCommand` option, so that a false proposal should not be a batch either. */
  readonly isUnbatched?: boolean;
  /**
   * For each proposal seen so far, the digest of a forged version in which its requests are reordered. The
   * protocol chooses the keys.
   */
  readonly reorderedDigests: Map<string, string>;
  /**
   * Messages that the Byzantine node has saved to reuse as misleading evidence, by protocol-specific keys.
   */
  readonly savedMessages: Map<string, Message>;
};

/**
 * Alters one protocol's messages on behalf of a Byzantine node. It signs nothing: the runtime later adds the
 * node's own signatures, so other nodes' signatures cannot be forged. All randomness must come from the
 * context, so that colluding nodes make the same changes.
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
  /** Present if a person can play a Byzantine node of this protocol by hand. */
  readonly manual?: ManualMessageBuilder<Message>;
}

/** The phases in which a player chooses messages, in order. Each is named as its messages are in the trace. */
export const manualPhases = ['PrePrepare', 'Prepare', 'Commit'] as const;
export type ManualPhase = (typeof manualPhases)[number];

type SlotPosition = { readonly epoch: number; readonly sequence: number };

/** Builds and recognises the messages about one sequence number, for a node that is played by hand. */
export interface ManualMessageBuilder<Message> {
  /** Returns the digest under which a client's request would be proposed, or null for any other message. */
  getRequestDigest(message: Message): string | null;
  /** Returns the phase's message, or null if that needs the client's request and the node has not received it. */
  create(
    self: NodeId,
    phase: ManualPhase,
    proposal: SlotPosition & { readonly digest: string },
    request: Message | undefined,
  ): Message | null;
  /** Returns whether a message proposes or supports a request for the slot. */
  concernsSlot(message: Message, slot: SlotPosition): boolean;
  asksForRetransmission(message: Message, slot: SlotPosition): boolean;
}

/** Returns a copy of `bytes` with one random bit flipped. */
export function corruptBytes(bytes: Uint8Array, random: RandomState): Uint8Array {
  const other = bytes.slice();
  const at = other.length === 0 ? 0 : nextInt(random, 0, other.length - 1);
  other[at] = (other[at] ?? 0) ^ pickRandom(random, [1, 2, 4, 8]);
  return other;
}
