import { forgetOldest, type NodeId, type Saying } from '../../core/index.js';
import { evidenceBytesMax } from '../../trace/index.js';

/** Number of most recent slots remembered per signer. Covers a few windows of sequence numbers. */
const slotsPerSignerMax = 1_024;
/**
 * Maximum size of a stored statement. Larger statements consist of small ones, which expose any conflict
 * themselves.
 */
export const statementBytesMax = evidenceBytesMax;
/** Number of proven equivocations after which no more are reported for a signer. */
const provenPerSignerMax = 8;

/** A signed statement: the signed bytes, the signature, and the node from which this node received it. */
export type Statement = {
  readonly bytes: Uint8Array;
  readonly signature: Uint8Array;
  readonly from: NodeId;
};

/** Two conflicting statements that one node signed for the same slot. A correct node signs at most one. */
export type Contradiction = {
  readonly signer: NodeId;
  readonly slot: string;
  readonly statements: readonly [Statement, Statement];
};

type Held = { readonly what: string; readonly statement: Statement; isProven: boolean };
type Signer = { readonly slots: Map<string, Held>; provenCount: number };

/** The stored statements of each signer, by slot. */
export type StatementsImage = readonly {
  readonly signer: NodeId;
  readonly provenCount: number;
  readonly slots: readonly (readonly [slot: string, Held])[];
}[];

/**
 * Stores the first verified statement of each signer in each slot. The limit is per signer, so a Byzantine
 * node can evict only its own statements.
 */
export class Statements {
  readonly #signers = new Map<NodeId, Signer>();

  image(): StatementsImage {
    return [...this.#signers].map(([signer, { provenCount, slots }]) => ({
      signer,
      provenCount,
      slots: [...slots],
    }));
  }

  restore(image: StatementsImage): void {
    for (const { signer, provenCount, slots } of image)
      this.#signers.set(signer, { provenCount, slots: new Map(slots) });
  }

  /** Returns the stored statement of a signer in a slot, if any. */
  held(signer: NodeId, slot: string): { readonly what: string; readonly statement: Statement } | undefined {
    return this.#signers.get(signer)?.slots.get(slot);
  }

  /**
   * Returns whether the signer has been proven to equivocate in this slot, or in so many others that more
   * proof is pointless.
   */
  isProven(signer: NodeId, slot: string): boolean {
    const known = this.#signers.get(signer);
    if (known === undefined) return false;
    return known.provenCount >= provenPerSignerMax || known.slots.get(slot)?.isProven === true;
  }

  /**
   * Adds a statement, calling `make` only if it is new. Returns a proof if it conflicts with the stored one,
   * at most once per slot.
   */
  hold(signer: NodeId, { slot, what }: Saying, make: () => Statement): Contradiction | null {
    const known = this.#signer(signer);
    const held = known.slots.get(slot);
    if (held?.what === what || this.isProven(signer, slot)) return null;
    const statement = make();
    if (statement.bytes.length > statementBytesMax) return null;
    if (held === undefined) {
      known.slots.set(slot, { what, statement, isProven: false });
      forgetOldest(known.slots, slotsPerSignerMax);
      return null;
    }
    held.isProven = true;
    known.provenCount += 1;
    return { signer, slot, statements: [held.statement, statement] };
  }

  #signer(node: NodeId): Signer {
    const known = this.#signers.get(node) ?? { slots: new Map<string, Held>(), provenCount: 0 };
    this.#signers.set(node, known);
    return known;
  }
}
