import type { ExperimentResult, NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';

/** Either client A's write is late at every replica, or each client's write is late at the replica far from it. */
export type Delays = 'clientA' | 'crossing';
export type Choice = `${'direct' | 'consensus'}-${Delays}`;
type FinalValues = ExperimentResult & NamedFacts<'left' | 'right'> & { readonly hasConsensus: boolean };

export const text = defineText('whyConsensusLesson', {
  experiment: () => ({
    label: 'Protocol and delays',
    formatValue: (choice: Choice) =>
      `${choice.startsWith('direct') ? 'No consensus' : 'Consensus'}, ${choice.endsWith('clientA') ? 'A\u00a0late' : 'crossing'}`,
    describe: ({ left, right, hasConsensus }: FinalValues) =>
      left === right
        ? {
            summary: `both ${left}`,
            headline: hasConsensus
              ? `All follow the one agreed order, so all end with ${left}.`
              : `Both receive ${left} last. They agree, but only by luck.`,
          }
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
    late: (label: string) => `${label}\n(late)`,
    noReply: (name: string) => `${name}: no reply`,
  },
});
