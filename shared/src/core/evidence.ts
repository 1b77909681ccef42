import type { NodeId } from './ids.js';

/**
 * A node's claim about a slot for which a correct node makes only one claim, such as its vote in a term.
 * `slot` identifies the slot. `what` identifies the claimed content, for example by a digest or a node id.
 */
export type Claim = { readonly slot: string; readonly what: string };

/**
 * The claim in a signed statement. A correct signer never makes a different claim for the same slot, even
 * after a restart. `basis` is another node's statement that the signer must have received first. Two claims
 * with conflicting bases prove that some node is Byzantine.
 */
export type ExclusiveClaim = Claim & { readonly basis?: Claim & { readonly signer: NodeId } };

/**
 * The kinds of slot for which a correct node makes only one claim. A slot name is its kind followed by
 * numbers, such as `entry 3/17`.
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

/** A `Claim` whose content is computed on demand. */
export type LazyClaim = { readonly slot: `${ClaimSlotKind} ${string}`; readonly what: () => string };

/** Maximum length of a claim's slot and of its content, both of which are sent over the network. */
export const maxClaimLength = 64;
