import {
  addSequenceNumber,
  addSequenceNumbersUpTo,
  hasSequenceNumber,
  type SequenceNumberSet,
} from '../common/broadcast/sequence-set.js';
import { assert, type Index } from '../core/index.js';
import { type BroadcastRecord, maxTrackedNodes } from './messages.js';
import {
  getOwnProperty,
  type LogEntry,
  type OriginLogSummary,
  type OriginState,
  type ReliableBroadcastState,
} from './state.js';
import {
  appendEntry,
  getLogEntry,
  isEmptyRecord,
  type ReliableBroadcastStepContext,
  recordDiskOp,
} from './step.js';

export const compactedSummaryDiskKey = 'dropped';
/**
 * The fraction of its capacity that a full message store is reduced to. Freeing a quarter at once keeps
 * compactions rare, and each one is expensive.
 */
const compactionTarget = 3 / 4;
/**
 * Number of distinct senders at which the store counts as full and is compacted. It is below the limit on
 * tracked senders, to leave space for new ones.
 */
const maxStoredOrigins = (maxTrackedNodes * 3) / 4;

/** Stores a message and starts writing it to disk. Returns its log index. */
export function storeMessage(
  step: ReliableBroadcastStepContext,
  origin: OriginState,
  message: BroadcastRecord,
): Index {
  origin.messages[message.sequence] = message;
  origin.writing.push(message.sequence);
  step.state.bytes += message.payload.length;
  return appendEntry(step, { kind: 'message', message });
}

/**
 * Compacts a full log by dropping its oldest entries. It stops at the first message that has not been
 * delivered yet.
 */
export function compactLogIfFull(step: ReliableBroadcastStepContext): void {
  const { state } = step;
  if (!exceedsShare(state, 1)) return;
  const before = state.offset;
  while (exceedsShare(state, compactionTarget)) {
    const index = state.offset + 1;
    if (index > state.durableIndex || !canDrop(state, getLogEntry(state, index))) break;
    const entry = state.entries.shift();
    assert(entry !== undefined, 'the log must not be empty');
    state.offset = index;
    drop(state, entry);
  }
  if (state.offset === before) return;
  recordDiskOp(step, { kind: 'set', key: compactedSummaryDiskKey, value: droppedOf(state) });
  recordDiskOp(step, { kind: 'compactTo', index: state.offset });
}

function exceedsShare({ options, entries, bytes, origins }: ReliableBroadcastState, share: number): boolean {
  if (entries.length > options.storeMax * share || bytes > options.storeBytesMax * share) return true;
  return (
    Object.values(origins).filter(({ messages }) => !isEmptyRecord(messages)).length >
    maxStoredOrigins * share
  );
}

/**
 * Updates the summary of a sender's received and delivered messages with one log entry. Unless `isUniform` is
 * true, a stored message also counts as delivered.
 */
export function applyEntryToSummary(entry: LogEntry, isUniform: boolean, logged: OriginLogSummary): void {
  const { have, delivered } = logged;
  switch (entry.kind) {
    case 'message':
      addSequenceNumber(have, entry.message.sequence);
      if (!isUniform) addSequenceNumber(delivered, entry.message.sequence);
      return;
    case 'delivered':
      addSequenceNumber(delivered, entry.sequence);
      return;
    case 'missed':
      addRange(have, entry.first, entry.last);
      addRange(delivered, entry.first, entry.last);
      logged.missed += entry.last - entry.first + 1;
  }
}

export function getEntryOrigin(entry: LogEntry): string {
  return entry.kind === 'message' ? entry.message.origin : entry.origin;
}

function addRange(received: SequenceNumberSet, first: number, last: number): void {
  if (first <= received.upTo + 1) return addSequenceNumbersUpTo(received, last);
  for (let sequence = first; sequence <= last; sequence++) addSequenceNumber(received, sequence);
}

function canDrop(state: ReliableBroadcastState, entry: LogEntry): boolean {
  if (entry.kind !== 'message') return true;
  const { origin, sequence } = entry.message;
  const delivered = getOwnProperty(state.origins, origin)?.delivered;
  return delivered !== undefined && hasSequenceNumber(delivered, sequence);
}

function drop(state: ReliableBroadcastState, entry: LogEntry): void {
  const name = getEntryOrigin(entry);
  const origin = getOwnProperty(state.origins, name) ?? getOwnProperty(state.retiredOrigins, name);
  // The origin has been evicted even from the retired origins.
  if (origin === undefined) return;
  applyEntryToSummary(entry, state.options.uniform, origin.dropped);
  if (entry.kind !== 'message') return;
  delete origin.messages[entry.message.sequence];
  state.bytes -= entry.message.payload.length;
}

function droppedOf({ origins, retiredOrigins }: ReliableBroadcastState): unknown {
  return Object.entries({ ...retiredOrigins, ...origins })
    .filter(([, { dropped }]) => dropped.have.upTo > 0 || dropped.have.ahead.length > 0)
    .map(([origin, { dropped }]) => ({
      origin,
      have: { upTo: dropped.have.upTo, ahead: [...dropped.have.ahead] },
      delivered: { upTo: dropped.delivered.upTo, ahead: [...dropped.delivered.ahead] },
      missed: dropped.missed,
    }));
}

/** Returns whether the entry at this index has not been dropped from the log. */
export function isIndexInLog({ offset }: ReliableBroadcastState, index: Index): boolean {
  return index > offset;
}
