import * as v from 'valibot';
import { CounterSchema, type DiskContents, NodeNameSchema } from '../../core/index.js';
import { lastIndex, resetTo, resetToSnapshot, restoreEntries } from '../log/index.js';
import { append } from './history.js';
import { transactionSchema } from './messages.js';
import type { ZabState } from './state.js';
import { epochsKey } from './step.js';
import { zxidSchema } from './zxid.js';

const epochsSchema = v.strictObject({
  acceptedEpoch: CounterSchema,
  acceptedFrom: v.nullable(NodeNameSchema),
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
export function recover(state: ZabState, disk: DiskContents): void {
  const epochs = disk.values[epochsKey];
  if (epochs !== undefined) state.epochs = v.parse(epochsSchema, epochs);
  const { history } = state;
  if (disk.snapshot !== null) {
    const { index } = disk.snapshot;
    const meta = v.parse(metaSchema, disk.snapshot.meta);
    resetToSnapshot(state, { index, meta });
    resetTo(history, meta.compactedIndex, { zxid: meta.compactedZxid });
  }
  restoreEntries(history, disk, (value) => append(history, v.parse(transactionSchema, value)));
  state.durability.durableIndex = lastIndex(history);
}
