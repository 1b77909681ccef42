import { getSequenceSetSize } from '../common/broadcast/sequence-set.js';
import { summariseDeliveries } from '../common/broadcast/server.js';
import { compareIds, emptyLogObservation, formatNodeList, type Observation } from '../core/index.js';
import { getUndeliveredSequenceNumbers } from './delivery.js';
import type { ReliableBroadcastState } from './state.js';

/** Returns the summary of a node's state that the UI displays. */
export function summariseStateForDisplay(state: ReliableBroadcastState): Observation {
  const { incarnation, lastSequence, entries, offset, origins, retiredOrigins, options, suspected } = state;
  const all = Object.entries({ ...origins, ...retiredOrigins });
  const sum = (of: (origin: (typeof all)[number][1]) => number): number =>
    all.reduce((total, [, origin]) => total + of(origin), 0);
  return {
    ...emptyLogObservation,
    role: 'member',
    detail: {
      incarnation,
      broadcast: lastSequence,
      stored: sum(({ messages }) => Object.keys(messages).length),
      ...(options.uniform
        ? { undelivered: sum((origin) => getUndeliveredSequenceNumbers(origin).length) }
        : {}),
      dropped: offset,
      missed: sum(({ missed }) => missed),
      logged: entries.length,
      suspects: formatNodeList(Object.keys(suspected).sort(compareIds)) || null,
      ...summariseDeliveries(
        all.map(([name, { delivered, missed }]) => [name, getSequenceSetSize(delivered) - missed]),
      ),
    },
  };
}
