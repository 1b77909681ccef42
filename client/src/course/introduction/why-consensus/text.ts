import type { ExperimentResult, NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';

/** Which messages are delayed: those of one client, or each client's message to its near or far replica. */
export type Delays = 'clientA' | 'clientB' | 'near' | 'far';

export const text = defineText('whyConsensusLesson', {
  experiment: ([, leftName, rightName]: readonly string[]) => ({
    label: 'Delayed messages',
    formatValue: (delays: Delays) =>
      ({
        clientA: 'Both from A',
        clientB: 'Both from B',
        near: `A\u00a0→\u00a0${leftName}, B\u00a0→\u00a0${rightName}`,
        far: `A\u00a0→\u00a0${rightName}, B\u00a0→\u00a0${leftName}`,
      })[delays],
    describe: ({ left, right }: ExperimentResult & NamedFacts<'left' | 'right'>) =>
      left === right
        ? { summary: `both ${left}`, headline: `Both receive ${left} last. They agree, but only by luck.` }
        : {
            summary: `${left} and ${right}`,
            headline: `The orders differ: one ends with ${left}, the other with ${right}.`,
          },
  }),
  figure: {
    client: (letter: string) => `Client ${letter}`,
    replica: 'replica',
    differs: 'disagrees',
    write: (value: string) => `write ${value}`,
    order: 'order',
    reply: 'reply',
    noReply: (name: string) => `${name}: no reply`,
  },
});
