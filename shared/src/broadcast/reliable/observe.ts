import { compareIds, namesShown, noLog, type Observation } from '../../core/index.js';
import { deliveredShown } from '../common/observe.js';
import { count } from '../common/received.js';
import { undelivered } from './delivery.js';
import type { ReliableState } from './state.js';

/** Returns the summary of a node's state that the UI displays. */
export function observe(state: ReliableState): Observation {
  const { incarnation, lastSequence, entries, offset, origins, gone, options, suspected } = state;
  const all = Object.entries({ ...origins, ...gone });
  const sum = (of: (origin: (typeof all)[number][1]) => number): number =>
    all.reduce((total, [, origin]) => total + of(origin), 0);
  return {
    ...noLog,
    role: 'member',
    detail: {
      incarnation,
      broadcast: lastSequence,
      stored: sum(({ messages }) => Object.keys(messages).length),
      ...(options.uniform ? { undelivered: sum((origin) => undelivered(origin).length) } : {}),
      dropped: offset,
      missed: sum(({ missed }) => missed),
      logged: entries.length,
      suspects: namesShown(Object.keys(suspected).sort(compareIds)) || null,
      ...deliveredShown(all.map(([name, { delivered, missed }]) => [name, count(delivered) - missed])),
    },
  };
}
