import type { DiskOp, Effect, Index, ProcessEvent, WriteId } from '@quorate/protocols/core';

type Snapshot = { readonly index: Index; readonly meta: unknown };
export type WrittenValue = { readonly key: string; readonly value: unknown };

/**
 * A disk write that has started but not completed. `lastIndex` is where the log will end once it completes.
 */
type PendingWrite = {
  readonly write: WriteId | null;
  readonly ops: readonly DiskOp[];
  readonly snapshot: Snapshot | null;
  readonly lastIndex: Index;
};

/**
 * A model of one node's disk, built from its writes and their completions. It shows what would survive a
 * crash. Invariant checkers compare the node's messages with it.
 */
export type DiskMirror = {
  readonly values: Map<string, unknown>;
  snapshot: Snapshot | null;
  /** The log index just before the first entry of the `log` array. */
  offset: Index;
  readonly log: unknown[];
  /** Writes in progress, oldest first. */
  readonly pending: PendingWrite[];
};

export function createDiskMirror(): DiskMirror {
  return { values: new Map(), snapshot: null, offset: 0, log: [], pending: [] };
}

/**
 * Updates the disk model with the writes that `event` reports as complete. Returns the values that became
 * durable, in order. Within a step, call it before `recordStartedWrites`.
 */
export function recordCompletedWrites<Message>(
  mirror: DiskMirror,
  event: ProcessEvent<Message>,
): readonly WrittenValue[] {
  const done: WrittenValue[] = [];
  const { pending } = mirror;
  if (event.type === 'start') {
    const { values, snapshot, log } = event.disk;
    pending.length = 0;
    mirror.values.clear();
    for (const [key, value] of Object.entries(values)) {
      mirror.values.set(key, value);
      done.push({ key, value });
    }
    mirror.snapshot = snapshot;
    mirror.offset = (log[0]?.index ?? (snapshot?.index ?? 0) + 1) - 1;
    mirror.log.splice(0, mirror.log.length, ...log.map(({ value }) => value));
  } else if (event.type === 'persisted') {
    while ((pending[0]?.write ?? Number.POSITIVE_INFINITY) <= event.write) applyNext(mirror, done);
  } else if (event.type === 'snapshotTaken' || event.type === 'snapshotInstalled') {
    while (pending.some(({ snapshot }) => snapshot?.index === event.index)) applyNext(mirror, done);
  } else if (event.type === 'snapshotRejected') {
    // The snapshot was rejected before any of it was written.
    const at = pending.findLastIndex(({ snapshot }) => snapshot !== null);
    if (at >= 0) pending.splice(at, 1);
  }
  return done;
}

export function recordStartedWrites<Message>(mirror: DiskMirror, effects: readonly Effect<Message>[]): void {
  for (const effect of effects) {
    if (effect.type === 'persist') begin(mirror, effect.write, effect.ops, null);
    else if (effect.type === 'takeSnapshot' || effect.type === 'installSnapshot')
      begin(mirror, null, effect.ops, { index: effect.index, meta: effect.meta });
  }
}

function begin(
  mirror: DiskMirror,
  write: WriteId | null,
  ops: readonly DiskOp[],
  snapshot: Snapshot | null,
): void {
  let lastIndex = mirror.pending.at(-1)?.lastIndex ?? mirror.offset + mirror.log.length;
  for (const op of ops) {
    if (op.kind === 'append') lastIndex = op.index;
    else if (op.kind === 'truncateFrom') lastIndex = op.index - 1;
  }
  mirror.pending.push({ write, ops, snapshot, lastIndex: Math.max(lastIndex, snapshot?.index ?? 0) });
}

/** Returns the value that is guaranteed to be on disk under `key` once the write `after` has completed. */
export function getDurableValueAfterWrite(
  { values, pending }: DiskMirror,
  after: WriteId,
  key: string,
): unknown {
  let held = values.get(key);
  for (const { write, ops } of pending) {
    if (write === null) continue;
    if (write > after) break;
    for (const op of ops) if (op.kind === 'set' && op.key === key) held = op.value;
  }
  return held;
}

/** Returns the last log index that is guaranteed to be on disk once the write `after` has completed. */
export function getDurableLastIndexAfterWrite(mirror: DiskMirror, after: WriteId): Index {
  const covered = mirror.pending.findLast(({ write }) => write !== null && write <= after);
  return Math.max(covered?.lastIndex ?? mirror.offset + mirror.log.length, mirror.snapshot?.index ?? 0);
}

/** Returns the durable log entry at `index` in its stored form, or undefined if it is absent or compacted. */
export function getDurableLogEntry({ offset, log }: DiskMirror, index: Index): unknown {
  return log[index - offset - 1];
}

function applyNext(mirror: DiskMirror, done: WrittenValue[]): void {
  const next = mirror.pending.shift();
  if (next === undefined) return;
  for (const op of next.ops) apply(mirror, op, done);
  if (next.snapshot !== null) mirror.snapshot = next.snapshot;
}

function apply(mirror: DiskMirror, op: DiskOp, done: WrittenValue[]): void {
  const { log, values } = mirror;
  switch (op.kind) {
    case 'set':
      values.set(op.key, op.value);
      done.push({ key: op.key, value: op.value });
      return;
    case 'append':
      if (log.length === 0) mirror.offset = op.index - 1;
      log.push(op.value);
      return;
    case 'truncateFrom':
      log.length = Math.max(0, op.index - mirror.offset - 1);
      return;
    case 'compactTo':
      if (op.index <= mirror.offset) return;
      log.splice(0, op.index - mirror.offset);
      mirror.offset = op.index;
      return;
  }
}
