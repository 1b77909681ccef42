import type { DiskContents, DiskOp, Effect, NodeId, ProcessEvent, WriteId } from '../../core/index.js';
import { emptyDisk } from '../../core/index.js';
import { hasSequence, type SequenceSet } from '../common/sequence-set.js';
import { readDisk } from './recovery.js';
import { createOrigin, getOwn, type LogEntry, type OriginState } from './state.js';
import { applyEntryToSummary, originOfEntry } from './store.js';

/** The checker's model of one node's disk, built from the node's writes and their completion events. */
export type ReliableDiskMirror = {
  readonly isUniform: boolean;
  origins: { [origin: NodeId]: OriginState };
  /** The writes that have been issued but have not completed. */
  readonly pending: { readonly write: WriteId; readonly ops: readonly DiskOp[] }[];
};

export function createMirror(isUniform: boolean): ReliableDiskMirror {
  return { isUniform, origins: readDisk(emptyDisk, isUniform).origins, pending: [] };
}

/** Applies the writes that this event reports as durable. Call it before checking the step's effects. */
export function completeWrites(mirror: ReliableDiskMirror, event: ProcessEvent<unknown>): void {
  if (event.type === 'start') return restart(mirror, event.disk);
  if (event.type !== 'persisted') return;
  while (mirror.pending[0] !== undefined && mirror.pending[0].write <= event.write) {
    for (const op of mirror.pending.shift()?.ops ?? [])
      if (op.kind === 'append') apply(mirror, op.value as LogEntry);
  }
}

export function beginWrites(mirror: ReliableDiskMirror, effects: readonly Effect<unknown>[]): void {
  for (const effect of effects) {
    if (effect.type === 'persist') mirror.pending.push({ write: effect.write, ops: effect.ops });
  }
}

/** Returns whether the node has persisted or abandoned all of these messages at some time. */
export function hasAllOnDisk(
  { origins }: ReliableDiskMirror,
  name: NodeId,
  { upTo, ahead }: Readonly<SequenceSet>,
): boolean {
  const have = getOwn(origins, name)?.have ?? { upTo: 0, ahead: [] };
  return upTo <= have.upTo && ahead.every((sequence) => hasSequence(have, sequence));
}

/** Returns whether the node has persisted or abandoned this message at some time. */
export function hasMessageOnDisk({ origins }: ReliableDiskMirror, name: NodeId, sequence: number): boolean {
  const have = getOwn(origins, name)?.have;
  return have !== undefined && hasSequence(have, sequence);
}

function restart(mirror: ReliableDiskMirror, disk: DiskContents): void {
  mirror.pending.length = 0;
  mirror.origins = readDisk(disk, mirror.isUniform).origins;
}

function apply(mirror: ReliableDiskMirror, entry: LogEntry): void {
  const origin = getOwn(mirror.origins, originOfEntry(entry)) ?? createOrigin();
  mirror.origins[originOfEntry(entry)] = origin;
  applyEntryToSummary(entry, mirror.isUniform, origin);
}
