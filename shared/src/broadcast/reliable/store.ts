import { assert, type Index } from '../../core/index.js';
import { addSequence, advanceWatermark, hasSequence, type SequenceSet } from '../common/sequence-set.js';
import { type BroadcastRecord, maxNodes } from './messages.js';
import { getOwn, type LogEntry, type LogSummary, type OriginState, type ReliableState } from './state.js';
import { appendEntry, entryAt, isEmpty, recordDiskOp, type Step } from './step.js';

export const droppedKey = 'dropped';
/**
 * Fraction of its capacity to which a full store is compacted. Compacting in bulk matters, because each
 * compaction rewrites the summary of all origins.
 */
const compactionTarget = 3 / 4;
/** The store also counts as full with messages from this many origins, which leaves space for new origins. */
const maxStoredOrigins = (maxNodes * 3) / 4;

/** Stores a message and starts writing it to disk. Returns its log index. */
export function storeMessage(step: Step, origin: OriginState, message: BroadcastRecord): Index {
  origin.messages[message.sequence] = message;
  origin.writing.push(message.sequence);
  step.state.bytes += message.payload.length;
  return appendEntry(step, { kind: 'message', message });
}

/**
 * Drops the oldest entries from a full store, stopping at the first undelivered message. Each origin's window
 * bounds the number of those.
 */
export function compactIfFull(step: Step): void {
  const { state } = step;
  if (!exceedsShare(state, 1)) return;
  const before = state.offset;
  while (exceedsShare(state, compactionTarget)) {
    const index = state.offset + 1;
    if (index > state.durableIndex || !canDrop(state, entryAt(state, index))) break;
    const entry = state.entries.shift();
    assert(entry !== undefined, 'the log must not be empty');
    state.offset = index;
    drop(state, entry);
  }
  if (state.offset === before) return;
  recordDiskOp(step, { kind: 'set', key: droppedKey, value: droppedOf(state) });
  recordDiskOp(step, { kind: 'compactTo', index: state.offset });
}

function exceedsShare({ options, entries, bytes, origins }: ReliableState, share: number): boolean {
  if (entries.length > options.storeMax * share || bytes > options.storeBytesMax * share) return true;
  return (
    Object.values(origins).filter(({ messages }) => !isEmpty(messages)).length > maxStoredOrigins * share
  );
}

/**
 * Updates an origin's summary with one log entry. Without uniform delivery, a stored message also counts as
 * delivered.
 */
export function applyEntryToSummary(entry: LogEntry, isUniform: boolean, logged: LogSummary): void {
  const { have, delivered } = logged;
  switch (entry.kind) {
    case 'message':
      addSequence(have, entry.message.sequence);
      if (!isUniform) addSequence(delivered, entry.message.sequence);
      return;
    case 'delivered':
      addSequence(delivered, entry.sequence);
      return;
    case 'missed':
      addRange(have, entry.first, entry.last);
      addRange(delivered, entry.first, entry.last);
      logged.missed += entry.last - entry.first + 1;
  }
}

export function originOfEntry(entry: LogEntry): string {
  return entry.kind === 'message' ? entry.message.origin : entry.origin;
}

function addRange(received: SequenceSet, first: number, last: number): void {
  if (first <= received.upTo + 1) return advanceWatermark(received, last);
  for (let sequence = first; sequence <= last; sequence++) addSequence(received, sequence);
}

function canDrop(state: ReliableState, entry: LogEntry): boolean {
  if (entry.kind !== 'message') return true;
  const { origin, sequence } = entry.message;
  const delivered = getOwn(state.origins, origin)?.delivered;
  return delivered !== undefined && hasSequence(delivered, sequence);
}

function drop(state: ReliableState, entry: LogEntry): void {
  const name = originOfEntry(entry);
  const origin = getOwn(state.origins, name) ?? getOwn(state.retiredOrigins, name);
  // The origin has been evicted even from the retired origins.
  if (origin === undefined) return;
  applyEntryToSummary(entry, state.options.uniform, origin.dropped);
  if (entry.kind !== 'message') return;
  delete origin.messages[entry.message.sequence];
  state.bytes -= entry.message.payload.length;
}

function droppedOf({ origins, retiredOrigins }: ReliableState): unknown {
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
export function isInStore({ offset }: ReliableState, index: Index): boolean {
  return index > offset;
}
