import { assert, type Index, type Outcome, type Reign, type StepOf } from '../../core/index.js';
import { bytesBetween, entryAt, type Log, trailingFrom } from './log.js';

/**
 * Describes a snapshot of the store at `index`. `meta` is the protocol's metadata, which is stored with it.
 */
export type SnapshotAt<Meta> = { readonly index: Index; readonly meta: Meta };

/** A server's progress in committing, applying and snapshotting its log. */
export type Applying<Meta> = {
  commitIndex: Index;
  /** The highest index passed to the store. The store confirms entries with an `executed` event. */
  handedIndex: Index;
  appliedIndex: Index;
  /** Total size of the entries applied since the latest snapshot was taken, in bytes. */
  appliedBytes: number;
  /** The latest durable snapshot. */
  snapshot: SnapshotAt<Meta> | null;
  taking: SnapshotAt<Meta> | null;
  installing: SnapshotAt<Meta> | null;
};

export function createApplying<Meta>(): Applying<Meta> {
  return {
    commitIndex: 0,
    handedIndex: 0,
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
export type Committed = { readonly reign: Reign; readonly command: Uint8Array | null };

/** Advances the commit index to `upTo` and passes the newly committed entries to the store, in order. */
export function commitEntries<Entry, Message>(
  { state, effects }: StepOf<Applying<unknown>, Message>,
  log: Log<unknown, Entry>,
  upTo: Index,
  read: (entry: Entry) => Committed,
): void {
  state.commitIndex = Math.max(state.commitIndex, upTo);
  if (state.commitIndex <= state.handedIndex) return;
  const entries = [];
  for (let index = state.handedIndex + 1; index <= state.commitIndex; index++) {
    entries.push({ index, ...read(entryAt(log, index)) });
  }
  state.handedIndex = state.commitIndex;
  effects.push({ type: 'commit', entries });
}

export function noteApplied(
  state: Applying<unknown>,
  log: Log<unknown, unknown>,
  outcomes: readonly Outcome[],
): void {
  const last = outcomes.at(-1);
  assert(last !== undefined, 'an executed event contains at least one result');
  state.appliedBytes += bytesBetween(log, state.appliedIndex, last.index);
  state.appliedIndex = last.index;
}

/**
 * Byte limits on the in-memory log, in addition to the options that limit its number of entries. Any tab may
 * send large commands, and 4,096 of the largest would take a gigabyte. A snapshot is due once
 * `maxAppliedBytes` have been applied since the last one. Up to `maxTrailingBytes` of the entries that it
 * covers are retained for slow followers.
 */
const appliedBytesMax = 16 * 1024 * 1024;
const trailingBytesMax = 4 * 1024 * 1024;

/**
 * Takes a snapshot once enough entries or bytes have been applied since the last one. Up to `trailingEntries`
 * covered entries stay in the log for slow followers.
 */
export function snapshotIfDue<Meta, Message>(
  { state, effects }: StepOf<Applying<Meta>, Message>,
  log: Log<unknown, unknown>,
  everyEntries: number,
  trailingEntries: number,
  metaAt: (index: Index, compactedIndex: Index) => Meta,
): void {
  const { appliedIndex: index, snapshot } = state;
  // The store must be exactly at `index`, with no entries still waiting to be applied.
  if (state.taking !== null || state.installing !== null || state.handedIndex !== index) return;
  const added = index - (snapshot?.index ?? 0);
  if (added < everyEntries && state.appliedBytes < appliedBytesMax) return;
  const compactedIndex = trailingFrom(log, index, trailingEntries, trailingBytesMax);
  const meta = metaAt(index, compactedIndex);
  state.taking = { index, meta };
  state.appliedBytes = 0;
  const ops = compactedIndex > log.offset ? [{ kind: 'compactTo', index: compactedIndex } as const] : [];
  effects.push({ type: 'takeSnapshot', index, meta, ops });
}

/**
 * Records that the pending snapshot is durable and returns its metadata. Only now may the caller compact the
 * log, because the snapshot could not be sent to followers before.
 */
export function settleSnapshot<Meta>(state: Applying<Meta>): Meta {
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
export function startAt<Meta>(state: Applying<Meta>, snapshot: SnapshotAt<Meta>): void {
  state.snapshot = snapshot;
  state.installing = null;
  state.commitIndex = snapshot.index;
  state.handedIndex = snapshot.index;
  state.appliedIndex = snapshot.index;
  state.appliedBytes = 0;
}
