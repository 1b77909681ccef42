import * as v from 'valibot';
import { resetToSnapshot, restoreEntries } from '../common/log/index.js';
import { type DiskContents, type Epoch, hasDisabledRules, type Index, type NodeId } from '../core/index.js';
import { addConfiguration, restoreConfigurations } from './extensions/configuration-history.js';
import * as logs from './log.js';
import { configurationEntrySchema, logEntrySchema } from './messages.js';
import type { RaftState, SnapshotMeta } from './state.js';
import { hardStateKey } from './step.js';

const nonNegativeInt = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const hardStateSchema = v.strictObject({ currentTerm: nonNegativeInt, votedFor: v.nullable(v.string()) });
const snapshotMetaSchema = v.strictObject({
  lastIncludedTerm: nonNegativeInt,
  configuration: configurationEntrySchema,
  compactedIndex: nonNegativeInt,
  compactedTerm: nonNegativeInt,
});

/** Raft's persistent state (Figure 2), together with the snapshot's metadata. */
export type PersistentState = {
  readonly hardState: { readonly currentTerm: Epoch; readonly votedFor: NodeId | null };
  readonly snapshot: { readonly index: Index; readonly meta: SnapshotMeta } | null;
  readonly log: logs.Log;
};

/** Parses a server's disk contents. Throws if they are not valid Raft state. */
export function parsePersistentState(disk: DiskContents, allowsOlderTerm = false): PersistentState {
  const value = disk.values[hardStateKey];
  const hardState =
    value === undefined ? { currentTerm: 0, votedFor: null } : v.parse(hardStateSchema, value);
  const snapshot =
    disk.snapshot === null
      ? null
      : { index: disk.snapshot.index, meta: v.parse(snapshotMetaSchema, disk.snapshot.meta) };
  const log: logs.Log = logs.createLog(
    { term: snapshot?.meta.compactedTerm ?? 0 },
    snapshot?.meta.compactedIndex,
  );
  restoreEntries(log, disk, (value) =>
    logs.appendRaftEntry(log, v.parse(logEntrySchema, value), allowsOlderTerm),
  );
  return { hardState, snapshot, log };
}

/**
 * Restores the term, vote and log from disk after a restart (section 5.1, Figure 2). The commit index is
 * volatile and restarts at the snapshot's index. Throws if the disk does not contain valid Raft state.
 */
export function recoverRaftState(state: RaftState, disk: DiskContents): void {
  const { hardState, snapshot, log } = parsePersistentState(disk, hasDisabledRules(state));
  state.currentTerm = hardState.currentTerm;
  state.votedFor = hardState.votedFor;
  if (snapshot !== null) {
    resetToSnapshot(state, snapshot);
    restoreConfigurations(state, snapshot.meta.configuration, snapshot.index, false);
  }
  state.log = log;
  state.durability.durableIndex = logs.lastIndex(log);
  // The snapshot already includes any configuration up to its index.
  for (let index = state.commitIndex + 1; index <= logs.lastIndex(log); index++) {
    const entry = logs.getLogEntry(log, index);
    if (entry.kind === 'configuration') addConfiguration(state, entry.term, index, entry.configuration);
  }
}
