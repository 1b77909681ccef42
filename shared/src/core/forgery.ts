import type { NodeId } from './ids.js';
import { nextInt, pick, type RandomState } from './random.js';

/** The ways to lie that take a protocol's own knowledge; by these names everywhere. Any node can hold back, delay and repeat. */
export const forgedStrategies = [
  'equivocating',
  'corrupt-digest',
  'vote-for-all',
  'forge-votes',
  'lie-in-view-change',
  'lie-in-checkpoint',
  'lie-to-clients',
  'colluding',
] as const;
export type ForgedStrategy = (typeof forgedStrategies)[number];

/** Those that a protocol without signatures knows: its nodes trust each other. */
export const strategiesWhereTrusted: readonly ForgedStrategy[] = [
  'equivocating',
  'corrupt-digest',
  'vote-for-all',
  'lie-in-view-change',
  'lie-to-clients',
  'colluding',
];

/** What a message is for, as far as a liar has to know. */
export type Word = {
  readonly kind: 'proposal' | 'vote' | 'view-change' | 'new-view' | 'checkpoint' | 'reply' | 'other';
  /** Who leads the reign that it speaks of; null where it speaks of none. */
  readonly leader: NodeId | null;
};

/**
 * How a message is made a lie. `other-order`: the same requests otherwise, and votes for that; `other-digest`, `other-sequence`: about
 * something else; `left-out`: without what it had to tell, or what it lacks; `other-state`, `other-result`: of a state or an execution that was not.
 */
export type Lie =
  | 'other-order'
  | 'other-digest'
  | 'other-sequence'
  | 'left-out'
  | 'other-state'
  | 'other-result';

export type LiarContext<Message = never> = {
  readonly self: NodeId;
  readonly voters: readonly NodeId[];
  readonly random: RandomState;
  /** True if other nodes must derive the same forged proposal. It may then depend only on the proposal itself, not on `kept`. */
  readonly isColluding?: boolean;
  /** By each proposal that the liar has met, as its protocol names it, the digest of the same in another order. */
  readonly otherOrders: Map<string, string>;
  /** What the liar keeps of what it has met, to show it where it proves something else; by keys of the protocol. */
  readonly kept: Map<string, Message>;
};

/**
 * What only a protocol can know: how its messages are made lies. A lie carries the liar's own statements unsigned, so that its
 * host signs them with its key like a truth; others' statements it can pass on, or make up without a signature that holds.
 * Everything follows from the context's generator, so that colluders with equal seeds tell equal lies.
 */
export interface Forgery<Message> {
  /** Those that mean something in this protocol: no others are offered or taken. All of them, where it does not say. */
  readonly strategies?: readonly ForgedStrategy[];
  wordOf(message: Message, voters: readonly NodeId[]): Word;
  /** Takes note of a proposal, its own or another's. */
  learn(message: Message, context: LiarContext<Message>): void;
  /** The lie; null where none of this kind can be made of the message. The message itself stays as it is. */
  forge(message: Message, lie: Lie, context: LiarContext<Message>): Message | null;
  /** Votes for whatever is proposed here. */
  agree(message: Message, context: LiarContext<Message>): readonly Message[];
  /** The same word as another node's, with no signature of that one. */
  impersonate(message: Message, as: NodeId, context: LiarContext<Message>): Message | null;
}

/** The same bytes with one of them changed. */
export function otherBytes(bytes: Uint8Array, random: RandomState): Uint8Array {
  const other = bytes.slice();
  const at = other.length === 0 ? 0 : nextInt(random, 0, other.length - 1);
  other[at] = (other[at] ?? 0) ^ pick(random, [1, 2, 4, 8]);
  return other;
}
