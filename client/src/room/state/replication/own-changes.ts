import { CounterSchema, type NodeId, nextCounterValue } from '@quorate/protocols/core';
import { NodeIdSchema } from '@quorate/runtime/wire';
import * as v from 'valibot';
import { isControl } from '../changes/change-rules.js';
import { type DocumentChange, DocumentChangeSchema } from '../changes/changes.js';
import { listOf } from '../document/bounded.js';
import { countChangesBySigner, type RoomDocument } from '../document/document.js';

/** Maximum number of this tab's changes that are remembered for each document. */
export const maxOwnChanges = 64;

/** The most changes that a tab can have signed and then lost from its disk. */
const maxForgottenChanges = 2 ** 20;

const StoredChangeSchema = v.object({
  number: CounterSchema,
  change: v.nullable(DocumentChangeSchema),
  by: NodeIdSchema,
  precondition: v.string(),
  isAutomatic: v.boolean(),
});
export const StoredChangesSchema: v.GenericSchema<unknown, StoredChanges> = v.fallback(
  listOf(StoredChangeSchema, maxOwnChanges),
  [],
);
export type StoredChanges = readonly Omit<OwnChange, 'atMs'>[];

export type OwnChange = {
  /** The signer's counter in the version that made the change. */
  readonly number: number;
  /** Null for a control from before a reload, which is never reapplied. */
  readonly change: DocumentChange | null;
  readonly by: NodeId;
  /** See `getPrecondition`. */
  readonly precondition: string;
  /** True if no user needs to know that the change was lost. */
  readonly isAutomatic: boolean;
  /** When the change was first requested, on this page's monotonic clock. */
  readonly atMs: number;
};
export type LostChange = Omit<OwnChange, 'number'>;

/** The latest changes that this tab has signed in one document. They are stored on disk with it. */
export class OwnChanges {
  #changes: readonly OwnChange[];
  #lastNumber: number;

  constructor(stored: StoredChanges) {
    this.#changes = stored.map((change) => ({ ...change, atMs: Number.NEGATIVE_INFINITY }));
    this.#lastNumber = stored.at(-1)?.number ?? 0;
  }

  get stored(): StoredChanges {
    return this.#changes.map(({ atMs: _, change, ...rest }) => ({
      ...rest,
      change: change === null || isControl(change) ? null : change,
    }));
  }

  /** Returns this tab's counter in a document. Another signer can write any number, so an impossible one counts as 0. */
  readCount(document: Pick<RoomDocument, 'changes'>, self: NodeId): number {
    const count = countChangesBySigner(document, self);
    return count > this.#lastNumber + maxForgottenChanges ? 0 : count;
  }

  /**
   * Returns the number of the next change to a version that has the counter `count`. No number is used twice,
   * because two concurrent versions would then seem to include the same changes.
   */
  takeNumber(count: number): number {
    this.#lastNumber = nextCounterValue(Math.max(count, this.#lastNumber));
    return this.#lastNumber;
  }

  /** Returns the changes that follow the one with this number, or null if some may have been forgotten. */
  listAfter(count: number): readonly OwnChange[] | null {
    const later = this.#changes.filter(({ number }) => number > count);
    return later.length < maxOwnChanges ? later : null;
  }

  add(change: OwnChange): void {
    this.#changes = [...this.#changes, change].slice(-maxOwnChanges);
  }

  /**
   * Removes and returns the changes that are lost when this tab's counter in the document goes from `before` to `after`.
   * If the loss extends beyond the remembered changes, one entry without a `change` stands for the others.
   */
  takeLost(before: number, after: number): readonly LostChange[] {
    const lost = this.#changes.filter(({ number }) => number > after);
    this.#changes = this.#changes.filter(({ number }) => number <= after);
    const isNeverStored = before > this.#lastNumber;
    const mayHaveOverflowed = lost.length === maxOwnChanges;
    if (before <= after || !(isNeverStored || mayHaveOverflowed)) return lost;
    return [{ change: null, by: '', precondition: '', isAutomatic: false, atMs: 0 }, ...lost];
  }
}
