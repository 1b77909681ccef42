import { assert, type Index } from '../../core/index.js';
import { add, advance, includes, type Received } from '../common/received.js';
import { type Message, nodesMax } from './messages.js';
import { type Entry, known, type Logged, type Origin, type ReliableState } from './state.js';
import { append, entryAt, isEmpty, record, type Step } from './step.js';

export const droppedKey = 'dropped';
/**
 * Fraction of its capacity to which a full store is compacted. Compacting in bulk matters, because each
 * compaction rewrites the summary of all origins.
 */
const keptShare = 3 / 4;
/** The store also counts as full with messages from this many origins, which leaves space for new origins. */
const originsMax = (nodesMax * 3) / 4;

/** Stores a message and starts writing it to disk. Returns its log index. */
export function hold(step: Step, origin: Origin, message: Message): Index {
  origin.messages[message.sequence] = message;
  origin.writing.push(message.sequence);
  step.state.bytes += message.payload.length;
  return append(step, { kind: 'message', message });
}

/**
 * Drops the oldest entries from a full store, stopping at the first undelivered message. Each origin's window
 * bounds the number of those.
 */
export function dropBeyond(step: Step): void {
  const { state } = step;
  if (!isFuller(state, 1)) return;
  const before = state.offset;
  while (isFuller(state, keptShare)) {
    const index = state.offset + 1;
    if (index > state.durableIndex || !mayBeDropped(state, entryAt(state, index))) break;
    const entry = state.entries.shift();
    assert(entry !== undefined, 'the log must not be empty');
    state.offset = index;
    drop(state, entry);
  }
  if (state.offset === before) return;
  record(step, { kind: 'set', key: droppedKey, value: droppedOf(state) });
  record(step, { kind: 'compactTo', index: state.offset });
}

function isFuller({ options, entries, bytes, origins }: ReliableState, share: number): boolean {
  if (entries.length > options.storeMax * share || bytes > options.storeBytesMax * share) return true;
  return Object.values(origins).filter(({ messages }) => !isEmpty(messages)).length > originsMax * share;
}

/**
 * Updates an origin's summary with one log entry. Without uniform delivery, a stored message also counts as
 * delivered.
 */
export function learn(entry: Entry, isUniform: boolean, logged: Logged): void {
  const { have, delivered } = logged;
  switch (entry.kind) {
    case 'message':
      add(have, entry.message.sequence);
      if (!isUniform) add(delivered, entry.message.sequence);
      return;
    case 'delivered':
      add(delivered, entry.sequence);
      return;
    case 'missed':
      addRange(have, entry.first, entry.last);
      addRange(delivered, entry.first, entry.last);
      logged.missed += entry.last - entry.first + 1;
  }
}

export function nameOf(entry: Entry): string {
  return entry.kind === 'message' ? entry.message.origin : entry.origin;
}

function addRange(received: Received, first: number, last: number): void {
  if (first <= received.upTo + 1) return advance(received, last);
  for (let sequence = first; sequence <= last; sequence++) add(received, sequence);
}

function mayBeDropped(state: ReliableState, entry: Entry): boolean {
  if (entry.kind !== 'message') return true;
  const { origin, sequence } = entry.message;
  const delivered = known(state.origins, origin)?.delivered;
  return delivered !== undefined && includes(delivered, sequence);
}

function drop(state: ReliableState, entry: Entry): void {
  const name = nameOf(entry);
  const origin = known(state.origins, name) ?? known(state.gone, name);
  // The origin has been evicted even from the retired origins.
  if (origin === undefined) return;
  learn(entry, state.options.uniform, origin.dropped);
  if (entry.kind !== 'message') return;
  delete origin.messages[entry.message.sequence];
  state.bytes -= entry.message.payload.length;
}

function droppedOf({ origins, gone }: ReliableState): unknown {
  return Object.entries({ ...gone, ...origins })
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
