import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import type { NodeId } from './ids.js';

/**
 * An assertion that a correct node never contradicts, such as "my vote in term 3 is for node b". `slot` names
 * the subject (the vote in term 3), and `what` is the asserted value, such as a node id or a hash. Two
 * different claims by one node for the same slot show equivocation.
 */
export type Claim = { readonly slot: string; readonly what: string };

/**
 * What a signed message asserts, such as "my vote in view 3 is for digest d". A correct signer never
 * contradicts it, even after a restart. `basis` is another node's assertion on which this one relies, such as
 * the proposal that is voted for.
 */
export type SignedClaim = Claim & { readonly basis?: Claim & { readonly signer: NodeId } };

/**
 * The kinds of subject about which a correct node never contradicts itself, such as a vote or a log entry.
 * One particular subject is called a slot, and has a name such as `entry 3/17`.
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

/** Returns the first 8 bytes of a SHA-256 hash in hexadecimal, which distinguish values in claims and traces. */
export function computeShortDigest(bytes: Uint8Array): string {
  return bytesToHex(sha256(bytes).subarray(0, 8));
}
