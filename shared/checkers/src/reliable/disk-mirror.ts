import {
  hasSequenceNumber,
  type SequenceNumberSet,
} from '@quorate/protocols/common/broadcast/sequence-set.js';
import {
  type DiskContents,
  type DiskOp,
  type Effect,
  emptyDisk,
  type NodeId,
  type ProcessEvent,
  type WriteId,
} from '@quorate/protocols/core';
import { parsePersistedState } from '@quorate/protocols/reliable/recovery.js';
import {
  createOriginState,
  getOwnProperty,
  type LogEntry,
  type OriginState,
} from '@quorate/protocols/reliable/state.js';
import { applyEntryToSummary, getEntryOrigin } from '@quorate/protocols/reliable/store.js';

/** The checker's model of one node's disk, built from the node's writes and their completion events. */
export type NodeDiskModel = {
  readonly isUniform: boolean;
  origins: { [origin: NodeId]: OriginState };
  /** The writes that have been issued but have not completed. */
  readonly pending: { readonly write: WriteId; readonly ops: readonly DiskOp[] }[];
};

export function createNodeDiskModel(isUniform: boolean): NodeDiskModel {
  return { isUniform, origins: parsePersistedState(emptyDisk, isUniform).origins, pending: [] };
}

/**
 * Updates the model of a node's disk with the writes that this event reports as complete. Call it before
 * checking the node's reaction to the event.
 */
export function applyCompletedWrites(mirror: NodeDiskModel, event: ProcessEvent<unknown>): void {
  if (event.type === 'start') return restart(mirror, event.disk);
  if (event.type !== 'persisted') return;
  while (mirror.pending[0] !== undefined && mirror.pending[0].write <= event.write) {
    for (const op of mirror.pending.shift()?.ops ?? [])
      if (op.kind === 'append') apply(mirror, op.value as LogEntry);
  }
}

export function recordPendingWrites(mirror: NodeDiskModel, effects: readonly Effect<unknown>[]): void {
  for (const effect of effects) {
    if (effect.type === 'persist') mirror.pending.push({ write: effect.write, ops: effect.ops });
  }
}

/**
 * Returns whether each of these messages has at some time been written to the node's disk, or recorded there
 * as lost.
 */
export function hasAllMessagesOnDisk(
  { origins }: NodeDiskModel,
  name: NodeId,
  { upTo, ahead }: Readonly<SequenceNumberSet>,
): boolean {
  const have = getOwnProperty(origins, name)?.have ?? { upTo: 0, ahead: [] };
  return upTo <= have.upTo && ahead.every((sequence) => hasSequenceNumber(have, sequence));
}

/**
 * Returns whether this message has at some time been written to the node's disk, or recorded there as lost.
 */
export function hasMessageOnDisk({ origins }: NodeDiskModel, name: NodeId, sequence: number): boolean {
  const have = getOwnProperty(origins, name)?.have;
  return have !== undefined && hasSequenceNumber(have, sequence);
}

function restart(mirror: NodeDiskModel, disk: DiskContents): void {
  mirror.pending.length = 0;
  mirror.origins = parsePersistedState(disk, mirror.isUniform).origins;
}

function apply(mirror: NodeDiskModel, entry: LogEntry): void {
  const origin = getOwnProperty(mirror.origins, getEntryOrigin(entry)) ?? createOriginState();
  mirror.origins[getEntryOrigin(entry)] = origin;
  applyEntryToSummary(entry, mirror.isUniform, origin);
}
