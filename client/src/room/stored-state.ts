import * as v from 'valibot';
import { maxKeptRuns } from './data-plane/run-disks.js';
import { RunIdSchema } from './document/run-id.js';
import { StoredChangesSchema } from './replication/own-changes.js';

/** What a tab stores in case its version of a document loses a conflict. */
export const StoredRecoverySchema = v.object({
  /** The tab's latest changes to the room document. */
  changes: StoredChangesSchema,
  /** The runs whose data its node still has. */
  runs: v.pipe(v.array(RunIdSchema), v.maxLength(maxKeptRuns)),
});
export type StoredRecovery = v.InferOutput<typeof StoredRecoverySchema>;

export const emptyStoredRecovery: StoredRecovery = { changes: [], runs: [] };
