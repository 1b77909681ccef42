import * as v from 'valibot';
import {
  nodeIdSchema,
  nonNegativeIntegerSchema,
  payloadSchema,
  positiveIntegerSchema,
} from '../common/broadcast/schemas.js';
import {
  addSequenceNumbersUpTo,
  hasSequenceNumber,
  type SequenceNumberSet,
} from '../common/broadcast/sequence-set.js';
import { readIncarnation } from '../common/broadcast/server.js';
import {
  assert,
  type DeliveredBroadcast,
  type DiskContents,
  type Index,
  type NodeId,
} from '../core/index.js';
import {
  createOriginState,
  getOwnProperty,
  type LogEntry,
  type OriginState,
  type ReliableBroadcastState,
} from './state.js';
import { evictOriginsIfFull, getOrCreateOriginState } from './step.js';
import { applyEntryToSummary, compactedSummaryDiskKey, getEntryOrigin } from './store.js';

const receivedSchema = v.strictObject({
  upTo: nonNegativeIntegerSchema,
  ahead: v.array(positiveIntegerSchema),
});
const droppedSchema = v.array(
  v.strictObject({
    origin: nodeIdSchema,
    have: receivedSchema,
    delivered: receivedSchema,
    missed: nonNegativeIntegerSchema,
  }),
);
const messageSchema = v.strictObject({
  origin: nodeIdSchema,
  originIncarnation: positiveIntegerSchema,
  sequence: positiveIntegerSchema,
  payload: payloadSchema,
});
const entrySchema = v.variant('kind', [
  v.strictObject({ kind: v.literal('message'), message: messageSchema }),
  v.strictObject({ kind: v.literal('delivered'), origin: nodeIdSchema, sequence: positiveIntegerSchema }),
  v.strictObject({
    kind: v.literal('missed'),
    origin: nodeIdSchema,
    first: positiveIntegerSchema,
    last: positiveIntegerSchema,
  }),
]);

/** The state that a node of reliable broadcast keeps on disk. */
export type PersistedState = {
  readonly incarnation: number;
  readonly origins: { [origin: NodeId]: OriginState };
  readonly offset: Index;
  readonly entries: LogEntry[];
};

/** Parses a node's disk contents. Throws if they are invalid. */
export function parsePersistedState(
  { values, log, ...rest }: DiskContents,
  isUniform: boolean,
): PersistedState {
  const origins: { [origin: NodeId]: OriginState } = {};
  for (const { origin, have, delivered, missed } of v.parse(
    droppedSchema,
    values[compactedSummaryDiskKey] ?? [],
  )) {
    const created = createOriginState();
    for (const logged of [created, created.dropped]) {
      fill(logged.have, have);
      fill(logged.delivered, delivered);
      logged.missed = missed;
    }
    origins[origin] = created;
  }
  const offset = (log[0]?.index ?? 1) - 1;
  const entries = log.map(({ index, value }, i) => {
    assert(index === offset + i + 1, 'the log on disk has a gap');
    const entry = v.parse(entrySchema, value);
    const origin = getOwnProperty(origins, getEntryOrigin(entry)) ?? createOriginState();
    origins[getEntryOrigin(entry)] = origin;
    applyEntryToSummary(entry, isUniform, origin);
    if (entry.kind === 'message') origin.messages[entry.message.sequence] = entry.message;
    return entry;
  });
  return { incarnation: readIncarnation({ values, log, ...rest }), origins, offset, entries };
}

/** Holds the last incarnation number before the node lost its disk. */
const erasedAfterDiskKey = 'erased-after';

/**
 * Keeps the count of the node's own broadcasts, as if they had been compacted, because peers would discard a reused
 * sequence number. It also marks the loss, so that peers send their messages again.
 */
export function retainAfterDiskLoss(
  { self, options }: ReliableBroadcastState,
  disk: DiskContents,
): DiskContents['values'] {
  const { incarnation, origins } = parsePersistedState(disk, options.uniform);
  const own = { upTo: getOwnProperty(origins, self)?.have.upTo ?? 0, ahead: [] };
  return {
    [compactedSummaryDiskKey]: [{ origin: self, have: own, delivered: own, missed: 0 }],
    [erasedAfterDiskKey]: incarnation,
  };
}

/** Restores a restarted node's stored and delivered messages from its disk. */
export function recoverFromDisk(state: ReliableBroadcastState, disk: DiskContents): void {
  const { incarnation, origins, offset, entries } = parsePersistedState(disk, state.options.uniform);
  state.incarnation = incarnation;
  state.erasedAfter = v.parse(nonNegativeIntegerSchema, disk.values[erasedAfterDiskKey] ?? 0);
  Object.assign(state.origins, origins);
  evictOriginsIfFull(state);
  state.offset = offset;
  state.entries.push(...entries);
  state.durableIndex = offset + entries.length;
  for (const entry of entries) if (entry.kind === 'message') state.bytes += entry.message.payload.length;
  const own = getOrCreateOriginState(state, state.self);
  assert(own !== null && own.have.ahead.length === 0, 'the node’s own broadcasts on disk have a gap');
  state.lastSequence = own.have.upTo;
}

/**
 * Returns the messages that the node delivered before its restart and that are still in the log, in delivery
 * order.
 */
export function getRecoveredDeliveries({
  entries,
  origins,
  options,
}: ReliableBroadcastState): DeliveredBroadcast[] {
  return entries.flatMap((entry): DeliveredBroadcast[] => {
    if (entry.kind === 'missed' || (entry.kind === 'message') === options.uniform) return [];
    const message =
      entry.kind === 'message'
        ? entry.message
        : getOwnProperty(origins, entry.origin)?.messages[entry.sequence];
    if (message === undefined) return [];
    assert(
      hasSequenceNumber(
        getOwnProperty(origins, message.origin)?.delivered ?? { upTo: 0, ahead: [] },
        message.sequence,
      ),
      'a message that the log marks as delivered is not in the delivered set',
    );
    return [{ type: 'delivery', ...message }];
  });
}

function fill(received: SequenceNumberSet, { upTo, ahead }: Readonly<SequenceNumberSet>): void {
  addSequenceNumbersUpTo(received, upTo);
  received.ahead.push(...ahead);
}
