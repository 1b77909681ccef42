import { liarSpecSchema } from '@quorate/shared/faults';
import { NodeIdSchema } from '@quorate/shared/wire';
import * as v from 'valibot';
import { RunIdSchema } from '../document/run-id.js';

/** Maximum number of Byzantine behaviour records that a tab stores, across all runs. */
export const keptLiesMax = 256;

/**
 * One node's Byzantine behaviour in a run. A tab has a record for its own node, whichever tab set it, and for
 * each other node that it configured.
 */
const KeptLieSchema = v.object({
  run: RunIdSchema,
  node: NodeIdSchema,
  /** The tab that set the behaviour. */
  by: NodeIdSchema,
  /** The behaviour. Null means that it was cleared but the node has not confirmed that yet. */
  spec: v.nullable(liarSpecSchema),
});
export type KeptLie = v.InferOutput<typeof KeptLieSchema>;

/** The secret Byzantine behaviour that a tab knows about. It is stored on the tab's disk and never shared. */
export const KeptLiesSchema = v.pipe(v.array(KeptLieSchema), v.maxLength(keptLiesMax));
export type KeptLies = readonly KeptLie[];

export const noLies: KeptLies = [];
