import { byzantineSpecSchema } from '@quorate/shared/faults';
import { NodeIdSchema } from '@quorate/shared/wire';
import * as v from 'valibot';
import { RunIdSchema } from '../document/run-id.js';

/** Maximum number of Byzantine behaviour records that a tab stores, across all runs. */
export const maxByzantineRecords = 256;

/**
 * A stored record of one node's Byzantine behaviour in a run. A tab keeps one for its own node and one for
 * each node that it has made Byzantine.
 */
const ByzantineRecordSchema = v.object({
  run: RunIdSchema,
  node: NodeIdSchema,
  /** The tab that set the behaviour. */
  by: NodeIdSchema,
  /** The behaviour. Null means that it was cleared but the node has not confirmed that yet. */
  spec: v.nullable(byzantineSpecSchema),
});
export type ByzantineRecord = v.InferOutput<typeof ByzantineRecordSchema>;

/** The secret Byzantine behaviour that a tab knows about. It is stored on the tab's disk and never shared. */
export const ByzantineRecordsSchema = v.pipe(
  v.array(ByzantineRecordSchema),
  v.maxLength(maxByzantineRecords),
);
export type ByzantineRecords = readonly ByzantineRecord[];

export const emptyByzantineRecords: ByzantineRecords = [];
