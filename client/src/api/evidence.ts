import type { Json } from '@quorate/protocols/commands';

/** A signed protocol statement. Binary fields are hex-encoded; docs/evidence.md shows how to verify one. */
export type SignedStatement = {
  /** The exact bytes that were signed. */
  readonly bytes: string;
  /** The Ed25519 signature, 64 bytes. */
  readonly signature: string;
  /** The signed bytes in decoded form, with binary fields hex-encoded. */
  readonly decoded: { readonly instance: string; readonly statement: string; readonly body: Json };
  /** The node that sent this statement to the node that detected the conflict. */
  readonly from: string;
};

/**
 * Proof of equivocation: two conflicting statements signed by the same node. This tab has verified the key,
 * the signatures and the contents.
 */
export type SignedEvidence = {
  readonly kind: 'signed';
  readonly run: string;
  /**
   * The place in the protocol for which the node signed two conflicting messages. For example, `pre-prepare
   * 0/7` means the pre-prepare for view 0, sequence number 7.
   */
  readonly slot: string;
  readonly sender: string;
  /** The sender's Ed25519 public key, 32 bytes. The `sender` id is derived from it. */
  readonly publicKey: string;
  readonly statements: readonly [SignedStatement, SignedStatement];
  /** The first node to detect the conflict, as far as this tab knows. */
  readonly foundBy: string;
  /** When the conflict was detected, in ms since the Unix epoch on the detecting node's clock. */
  readonly atMs: number;
};

/**
 * Reports from two nodes that a third node sent them conflicting messages. The messages are unsigned, so the
 * reports prove nothing.
 */
export type UnsignedEvidence = {
  readonly kind: 'unsigned';
  readonly run: string;
  readonly slot: string;
  readonly sender: string;
  /**
   * What each of the two nodes says that it received from the sender. Each `value` is a digest or a node id.
   */
  readonly claims: readonly [UnsignedEquivocationReport, UnsignedEquivocationReport];
  readonly atMs: number;
};
export type UnsignedEquivocationReport = { readonly reportedBy: string; readonly value: string };

export type EquivocationEvidence = SignedEvidence | UnsignedEvidence;
