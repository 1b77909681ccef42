import { type Claim, evictOldest, type NodeId } from '../../core/index.js';
import { maxEvidenceBytes } from '../../trace/index.js';

/**
 * Number of most recent statements remembered per signer. It covers a few of PBFT's windows of sequence
 * numbers.
 */
const maxSlotsPerSigner = 1_024;
/**
 * Maximum size of a stored signed statement, in bytes. Larger statements need not be stored, because they are
 * made of smaller signed statements in which any conflict also shows.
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

/** Two conflicting statements that one node signed for the same slot. A correct node signs at most one. */
export type EquivocationProof = {
  readonly signer: NodeId;
  readonly slot: string;
  readonly statements: readonly [SignedStatement, SignedStatement];
};

type StoredStatement = { readonly what: string; readonly statement: SignedStatement; isProven: boolean };
type Signer = { readonly slots: Map<string, StoredStatement>; provenCount: number };

/** The stored statements of each signer, by slot. */
export type StatementsCheckpoint = readonly {
  readonly signer: NodeId;
  readonly provenCount: number;
  readonly slots: readonly (readonly [slot: string, StoredStatement])[];
}[];

/**
 * Stores the first verified statement that each signer made for each subject (slot), in order to detect a
 * later conflicting one. The size limit is per signer, so a Byzantine node can evict only its own statements.
 */
export class StatementStore {
  readonly #signers = new Map<NodeId, Signer>();

  checkpoint(): StatementsCheckpoint {
    return [...this.#signers].map(([signer, { provenCount, slots }]) => ({
      signer,
      provenCount,
      slots: [...slots],
    }));
  }

  restore(checkpoint: StatementsCheckpoint): void {
    for (const { signer, provenCount, slots } of checkpoint)
      this.#signers.set(signer, { provenCount, slots: new Map(slots) });
  }

  /** Returns the stored statement of a signer in a slot, if any. */
  get(
    signer: NodeId,
    slot: string,
  ): { readonly what: string; readonly statement: SignedStatement } | undefined {
    return this.#signers.get(signer)?.slots.get(slot);
  }

  /**
   * Returns whether the signer has been proven to equivocate in this slot, or in so many others that more
   * proof is pointless.
   */
  isProven(signer: NodeId, slot: string): boolean {
    const known = this.#signers.get(signer);
    if (known === undefined) return false;
    return known.provenCount >= maxProofsPerSigner || known.slots.get(slot)?.isProven === true;
  }

  /**
   * Adds a statement, calling `make` only if it is new. Returns a proof if it conflicts with the stored one,
   * at most once per slot.
   */
  add(signer: NodeId, { slot, what }: Claim, make: () => SignedStatement): EquivocationProof | null {
    const known = this.#signer(signer);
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

  #signer(node: NodeId): Signer {
    const known = this.#signers.get(node) ?? { slots: new Map<string, StoredStatement>(), provenCount: 0 };
    this.#signers.set(node, known);
    return known;
  }
}
