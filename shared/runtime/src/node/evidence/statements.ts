import { type Claim, evictOldest, type NodeId } from '@quorate/protocols/core';
import { maxEvidenceBytes } from '../../trace/index.js';

/**
 * Number of most recent statements remembered per signer. It covers a few of PBFT's windows of sequence
 * numbers.
 */
const maxSlotsPerSigner = 1_024;
/**
 * Maximum size of a signed statement that is kept as evidence, in bytes. Larger ones only bundle smaller
 * signed statements, so skipping them hides no conflict.
 */
export const maxStatementBytes = maxEvidenceBytes;
/** Number of proven equivocations after which no more are reported for a signer. */
const maxProofsPerSigner = 8;

/** A signed statement: the signed bytes, the signature, and the node from which this node received it. */
export type SignedStatement = {
  readonly bytes: Uint8Array;
  readonly signature: Uint8Array;
  readonly from: NodeId;
};

/**
 * Proof of equivocation: two conflicting statements that one node signed on the same subject, such as its
 * vote in one view.
 */
export type EquivocationProof = {
  readonly signer: NodeId;
  readonly slot: string;
  readonly statements: readonly [SignedStatement, SignedStatement];
};

type StoredStatement = { readonly what: string; readonly statement: SignedStatement; isProven: boolean };
type Signer = { readonly slots: Map<string, StoredStatement>; provenCount: number };

/**
 * Stores the first verified statement that each signer made for each subject (slot), in order to detect a
 * later conflicting one. The size limit is per signer, so a Byzantine node can evict only its own statements.
 */
export class StatementStore {
  private readonly signers = new Map<NodeId, Signer>();

  /** Returns the statement that `signer` signed on the subject `slot`, if one is stored. */
  get(signer: NodeId, slot: string): Readonly<StoredStatement> | undefined {
    return this.signers.get(signer)?.slots.get(slot);
  }

  /**
   * Returns whether no more proof against `signer` is needed for the subject `slot`. This is so if it is
   * already proven to have equivocated on that subject, or on many others.
   */
  isProven(signer: NodeId, slot: string): boolean {
    const known = this.signers.get(signer);
    if (known === undefined) return false;
    return known.provenCount >= maxProofsPerSigner || known.slots.get(slot)?.isProven === true;
  }

  /**
   * Stores a signed statement, which `make` builds on demand. Returns a proof of equivocation the first time
   * that it conflicts with the signer's stored statement on the same subject.
   */
  add(signer: NodeId, { slot, what }: Claim, make: () => SignedStatement): EquivocationProof | null {
    const known = this.signer(signer);
    const existing = known.slots.get(slot);
    if (existing?.what === what || this.isProven(signer, slot)) return null;
    const statement = make();
    if (statement.bytes.length > maxStatementBytes) return null;
    if (existing === undefined) {
      known.slots.set(slot, { what, statement, isProven: false });
      evictOldest(known.slots, maxSlotsPerSigner);
      return null;
    }
    existing.isProven = true;
    known.provenCount += 1;
    return { signer, slot, statements: [existing.statement, statement] };
  }

  private signer(node: NodeId): Signer {
    const known = this.signers.get(node) ?? { slots: new Map<string, StoredStatement>(), provenCount: 0 };
    this.signers.set(node, known);
    return known;
  }
}
