import type { NodeId } from './ids.js';

/**
 * An assertion that a correct node never contradicts, such as "my vote in term 3 is for node b". `slot` names
 * the subject (the vote in term 3), and `what` is the asserted value, such as a node id or a hash. Two
 * different claims by one node for the same slot show equivocation.
 */
export type Claim = { readonly slot: string; readonly what: string };

/**
 * The assertion that a signed statement makes about one subject (its slot), such as a vote in a view. A
 * correct signer never asserts a different value for that slot, even after a restart. `basis` is the
 * statement of another node that the signer must have received first. If two claims have conflicting bases,
 * some node is Byzantine.
 */
export type SignedClaim = Claim & { readonly basis?: Claim & { readonly signer: NodeId } };

/**
 * The kinds of subject (slot) about which a correct node asserts only one value, such as a log entry. A
 * slot's name is its kind followed by numbers, such as `entry 3/17`.
 */
export type ClaimSlotKind =
  | 'accept'
  | 'accepted'
  | 'broadcast'
  | 'checkpoint'
  | 'entry'
  | 'new-view'
  | 'pre-prepare'
  | 'prepare'
  | 'promise'
  | 'transaction'
  | 'value'
  | 'vote';

/**
 * A node's assertion of one value (`what`) for one subject (`slot`), used to detect equivocation. Unlike in
 * `Claim`, the value is computed on demand.
 */
export type LazyClaim = { readonly slot: `${ClaimSlotKind} ${string}`; readonly what: () => string };

/** Maximum length of the `slot` and `what` strings of a `Claim`, both of which are sent over the network. */
export const maxClaimLength = 64;
