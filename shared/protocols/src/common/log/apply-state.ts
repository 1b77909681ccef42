import { type ApplyResult, assert, type Epoch, type Index, type StepContext } from '../../core/index.js';
import { findCompactionIndex, getLogEntry, type Log, sumEntryBytesInRange } from './log.js';

/**
 * Describes a snapshot of the store at `index`. `meta` is the protocol's metadata, which is stored with it.
 */
export type SnapshotInfo<Meta> = { readonly index: Index; readonly meta: Meta };

/** A server's progress in committing, applying and snapshotting its log. */
export type LogApplyProgress<Meta> = {
  commitIndex: Index;
  /** The highest index passed to the store. The store confirms entries with an `executed` event. */
  dispatchedIndex: Index;
  appliedIndex: Index;
  /** Total size of the entries applied since the latest snapshot was taken, in bytes. */
  appliedBytes: number;
  /** The latest durable snapshot. */
  snapshot: SnapshotInfo<Meta> | null;
  taking: SnapshotInfo<Meta> | null;
  installing: SnapshotInfo<Meta> | null;
};

export function createLogApplyProgress<Meta>(): LogApplyProgress<Meta> {
  return {
    commitIndex: 0,
    dispatchedIndex: 0,
    appliedIndex: 0,
    appliedBytes: 0,
    snapshot: null,
    taking: null,
    installing: null,
  };
}

/**
 * A committed entry as it is passed to the store. An entry with a null command only advances the applied
 * index.
 */
export type CommittedEntry = { readonly epoch: Epoch; readonly command: Uint8Array | null };

/** Advances the commit index to `upTo` and passes the newly committed entries to the store, in order. */
export function commitEntries<Entry, Message>(
  { state, effects }: StepContext<LogApplyProgress<unknown>, Message>,
  log: Log<unknown, Entry>,
  upTo: Index,
  read: (entry: Entry) => CommittedEntry,
): void {
  state.commitIndex = Math.max(state.commitIndex, upTo);
  if (state.commitIndex <= state.dispatchedIndex) return;
  const entries = [];
  for (let index = state.dispatchedIndex + 1; index <= state.commitIndex; index++) {
    entries.push({ index, ...read(getLogEntry(log, index)) });
  }
  state.dispatchedIndex = state.commitIndex;
  effects.push({ type: 'commit', entries });
}

export function recordAppliedEntries(
  state: LogApplyProgress<unknown>,
  log: Log<unknown, unknown>,
  outcomes: readonly ApplyResult[],
): void {
  const last = outcomes.at(-1);
  assert(last !== undefined, 'an executed event contains at least one result');
  state.appliedBytes += sumEntryBytesInRange(log, state.appliedIndex, last.index);
  state.appliedIndex = last.index;
}

/**
 * Number of bytes of applied log entries that triggers a snapshot. A limit on the entry count alone is not
 * enough, because 4,096 of the largest commands would take a gigabyte of memory.
 */
const maxAppliedBytes = 16 * 1024 * 1024;
const maxTrailingBytes = 4 * 1024 * 1024;

/**
 * Takes a snapshot once enough entries or bytes have been applied since the last one. Up to `trailingEntries`
 * older entries stay in the log, so that slow followers can catch up without the snapshot.
 */
export function requestSnapshotIfDue<Meta, Message>(
  { state, effects }: StepContext<LogApplyProgress<Meta>, Message>,
  log: Log<unknown, unknown>,
  everyEntries: number,
  trailingEntries: number,
  metaAt: (index: Index, compactedIndex: Index) => Meta,
): void {
  const { appliedIndex: index, snapshot } = state;
  // The store must be exactly at `index`, with no entries still waiting to be applied.
  if (state.taking !== null || state.installing !== null || state.dispatchedIndex !== index) return;
  const added = index - (snapshot?.index ?? 0);
  if (added < everyEntries && state.appliedBytes < maxAppliedBytes) return;
  const compactedIndex = findCompactionIndex(log, index, trailingEntries, maxTrailingBytes);
  const meta = metaAt(index, compactedIndex);
  state.taking = { index, meta };
  state.appliedBytes = 0;
  const ops = compactedIndex > log.offset ? [{ kind: 'compactTo', index: compactedIndex } as const] : [];
  effects.push({ type: 'takeSnapshot', index, meta, ops });
}

/**
 * Records that the pending snapshot is on disk, and returns its metadata. The caller may now compact the log.
 */
export function completeSnapshot<Meta>(state: LogApplyProgress<Meta>): Meta {
  const { taking } = state;
  assert(taking !== null, 'a snapshotTaken event follows a takeSnapshot effect');
  state.taking = null;
  state.snapshot = taking;
  return taking.meta;
}

/**
 * Resets the commit and apply progress to a snapshot's index, after a restart or after installing another
 * server's snapshot.
 */
export function resetToSnapshot<Meta>(state: LogApplyProgress<Meta>, snapshot: SnapshotInfo<Meta>): void {
  state.snapshot = snapshot;
  state.installing = null;
  state.commitIndex = snapshot.index;
  state.dispatchedIndex = snapshot.index;
  state.appliedIndex = snapshot.index;
  state.appliedBytes = 0;
}
