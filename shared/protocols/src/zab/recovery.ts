import * as v from 'valibot';
import { lastIndex, resetLog, resetToSnapshot, restoreEntries } from '../common/log/index.js';
import { CounterSchema, type DiskContents, ReceivedNodeIdSchema } from '../core/index.js';
import { appendToHistory } from './history.js';
import { transactionSchema } from './messages.js';
import type { ZabState } from './state.js';
import { epochsDiskKey } from './step.js';
import { zxidSchema } from './zxid.js';

const epochsSchema = v.strictObject({
  acceptedEpoch: CounterSchema,
  acceptedFrom: v.nullable(ReceivedNodeIdSchema),
  currentEpoch: CounterSchema,
});
const metaSchema = v.strictObject({
  zxid: zxidSchema,
  compactedIndex: CounterSchema,
  compactedZxid: zxidSchema,
});

/**
 * Restores the epochs and the history from disk. The commit index is volatile and restarts at the snapshot's
 * index. Throws if the disk contents are invalid.
 */
export function recoverFromDisk(state: ZabState, disk: DiskContents): void {
  const epochs = disk.values[epochsDiskKey];
  if (epochs !== undefined) state.epochs = v.parse(epochsSchema, epochs);
  const { history } = state;
  if (disk.snapshot !== null) {
    const { index } = disk.snapshot;
    const meta = v.parse(metaSchema, disk.snapshot.meta);
    resetToSnapshot(state, { index, meta });
    resetLog(history, meta.compactedIndex, { zxid: meta.compactedZxid });
  }
  restoreEntries(history, disk, (value) => appendToHistory(history, v.parse(transactionSchema, value)));
  state.durability.durableIndex = lastIndex(history);
}
