import { compareIds, emptyLogObservation, formatNodeList, type Observation } from '../../core/index.js';
import { summariseDeliveries } from '../common/observe.js';
import { countSequences } from '../common/sequence-set.js';
import { undeliveredSequences } from './delivery.js';
import type { ReliableState } from './state.js';

/** Returns the summary of a node's state that the UI displays. */
export function observe(state: ReliableState): Observation {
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
      ...(options.uniform ? { undelivered: sum((origin) => undeliveredSequences(origin).length) } : {}),
      dropped: offset,
      missed: sum(({ missed }) => missed),
      logged: entries.length,
      suspects: formatNodeList(Object.keys(suspected).sort(compareIds)) || null,
      ...summariseDeliveries(
        all.map(([name, { delivered, missed }]) => [name, countSequences(delivered) - missed]),
      ),
    },
  };
}
