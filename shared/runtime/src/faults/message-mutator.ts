import type { AnyProtocol, NodeId, RandomState } from '@quorate/protocols/core';
import type { ManualChoice, ManualPlay } from './manual-play.js';

/**
 * The ways in which the simulator corrupts a message.
 *
 * - `alter-digest`, `alter-sequence`: changes the digest or the sequence number.
 * - `omit`: omits information that the message should report.
 * - `alter-state`, `alter-result`: reports a false state or execution result.
 */
export type MutationKind = 'alter-digest' | 'alter-sequence' | 'omit' | 'alter-state' | 'alter-result';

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
  /** The current state of the node's process, whose log has the commands from before the node became Byzantine. */
  readonly state?: unknown;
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
  /** Returns a version of the message that conflicts with it, or null if there is none. */
  equivocate(message: Message, context: MutationContext<Message>): Message | null;
  /**
   * Returns whether this copy of a message should be the conflicting one. It is called once for each recipient. By
   * default, a fixed half of the voters receives the conflicting copies, which suits messages that are sent to all.
   */
  isCopyAltered?(message: Message, context: MutationContext<Message>): boolean;
  /** Records a proposal, sent or received, for use in later mutations. */
  recordProposal?(message: Message, context: MutationContext<Message>): void;
  /** For `colluding`: returns the leader of a proposal's or a vote's epoch, or null for any other message. */
  findProposer?(message: Message, voters: readonly NodeId[]): NodeId | null;
  /** For `forge-votes`: returns a copy of the message that claims to come from node `as`, without its signature. */
  impersonate?(message: Message, as: NodeId, context: MutationContext<Message>): Message | null;
  /** For the simulator: returns a corrupted copy of the message, or null if the mutation does not apply to it. */
  corrupt?(message: Message, mutation: MutationKind, context: MutationContext<Message>): Message | null;
  /** Present if a person can play a Byzantine node of this protocol by hand. */
  readonly manual?: ManualMessageBuilder<Message>;
}

/** A protocol with the mutator for its Byzantine nodes. Without one, such a node can only drop messages. */
export type RunnableProtocol = AnyProtocol & { readonly mutator?: MessageMutator<unknown> };

type SlotPosition = { readonly epoch: number; readonly sequence: number };

/** Something that a primary could propose: usually one request, as its client signed it. */
export type KnownRequest = {
  readonly digest: string;
  readonly client: NodeId;
  /** The text of its first command, or null if it has none. */
  readonly value: string | null;
  readonly batch: unknown;
};

/** What a player has chosen for one recipient. `state` is that of the node's correct code. */
export type ManualMessageContext = SlotPosition & {
  readonly self: NodeId;
  readonly state: unknown;
  readonly digest: string;
  /** Undefined if the node has not received the request with that digest. */
  readonly request: KnownRequest | undefined;
  readonly hidesCertificate: boolean;
};

/** Builds and recognises the messages of a node that is played by hand. */
export interface ManualMessageBuilder<Message> {
  /** The timer whose expiry makes a server suspect its leader. */
  readonly suspicionTimer: string;
  /** Returns the requests in a message, and those that are pending in a server's state. */
  listRequests(message: Message | undefined, state: unknown): readonly KnownRequest[];
  /** Returns the phase's messages, or none if the node has yet to receive what they must contain. */
  create(phase: ManualChoice['phase'], context: ManualMessageContext): readonly Message[];
  /** Returns whether the player's choices replace this message of the node's correct code. */
  isWithheld(message: Message, play: ManualPlay): boolean;
  asksForRetransmission(message: Message, slot: SlotPosition): boolean;
}

/** Returns a copy of `bytes` with the last bit flipped, which keeps text readable. An empty array becomes one byte. */
export function flipLastBit(bytes: Uint8Array): Uint8Array {
  if (bytes.length === 0) return Uint8Array.of(0);
  return bytes.map((byte, i) => (i === bytes.length - 1 ? byte ^ 1 : byte));
}
