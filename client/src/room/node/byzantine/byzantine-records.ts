import type { NodeId, RunId } from '@quorate/protocols/core';
import { byzantineSpecSchema } from '@quorate/runtime/faults';
import { NodeIdSchema } from '@quorate/runtime/wire';
import * as v from 'valibot';
import type { Listeners } from '../../../net/index.js';
import { createFailureLogger, type DoneCallback, RunIdSchema, type Saver } from '../../state/index.js';

/** Maximum number of Byzantine behaviour records that a tab stores, across all runs. */
const maxByzantineRecords = 256;

/**
 * A stored record of one node's Byzantine behaviour in a run. A tab keeps one for its own node and one for
 * each node that it has made Byzantine.
 */
const ByzantineRecordSchema = v.object({
  run: RunIdSchema,
  node: NodeIdSchema,
  /** The tab that set the behaviour. */
  by: NodeIdSchema,
  /** The behaviour. Null if its end is unconfirmed or, for this tab's node, if it was dealt a correct role. */
  spec: v.nullable(byzantineSpecSchema),
});
export type ByzantineRecord = v.InferOutput<typeof ByzantineRecordSchema>;

/** The secret Byzantine behaviour that a tab knows about. It is stored on the tab's disk and never shared. */
export const ByzantineRecordsSchema = v.pipe(
  v.array(ByzantineRecordSchema),
  v.maxLength(maxByzantineRecords),
);
export type ByzantineRecords = readonly ByzantineRecord[];

export type ByzantineSaver = Saver<{ readonly byzantine: ByzantineRecords }>;
type Dependencies = { readonly saver: ByzantineSaver; readonly changed: Listeners<[]> };

/** Holds the Byzantine behaviour that this tab knows about, with one record for each node and run. */
export class ByzantineRecordStore {
  all: ByzantineRecords;
  readonly #context: Dependencies;
  /** The most recently saved records, as JSON. */
  #saved: string;

  constructor(context: Dependencies) {
    this.#context = context;
    this.all = context.saver.stored.byzantine;
    this.#saved = JSON.stringify(this.all);
  }

  get(run: RunId, node: NodeId): ByzantineRecord | undefined {
    return this.all.find((record) => record.run === run && record.node === node);
  }

  /** Returns a node's behaviour in a run, or null if the node is correct as far as this tab knows. */
  getSpec(run: RunId, node: NodeId): ByzantineRecord['spec'] {
    return this.get(run, node)?.spec ?? null;
  }

  /** Adds a record, replacing any for the same node and run. */
  put(record: ByzantineRecord): void {
    this.delete(record.run, record.node);
    this.all = [...this.all, record].slice(-maxByzantineRecords);
  }

  delete(run: RunId, node: NodeId): void {
    this.all = this.all.filter((record) => record.run !== run || record.node !== node);
  }

  /** Emits a change, and writes the records to disk if they differ from those of the last call. */
  save(done: DoneCallback = createFailureLogger('Byzantine behaviour could not be saved to disk')): void {
    this.#context.changed.emit();
    const text = JSON.stringify(this.all);
    if (text === this.#saved) return done(null);
    this.#saved = text;
    this.#context.saver.save({ byzantine: this.all }, done);
  }
}
