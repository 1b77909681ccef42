import type { ExperimentResult } from '../../../activities/lesson/lesson.js';
import { type NodeSet, pickNodes } from '../../../activities/lesson/node-set.js';
import { defineText } from '../../../ui/text/language.js';

export const text = defineText('networkPartitionLesson', {
  experiment: (names: readonly string[]) => ({
    label: 'Isolate',
    formatValue: (set: NodeSet) => pickNodes(names, set).join(', ') || 'Nobody',
    describe: ({
      committed: [first, second],
    }: ExperimentResult & { readonly committed: readonly string[] }) => {
      if (first === undefined)
        return { summary: 'neither write', headline: 'No side has a majority, so both clients wait.' };
      return second === undefined
        ? {
            summary: `only ${first}`,
            headline: `Only ${first} is committed: its client is on the majority’s side.`,
          }
        : { summary: 'both writes', headline: 'Both clients are on the majority’s side, so both get an OK.' };
    },
  }),
  figure: {
    client: (letter: string) => `Client ${letter}`,
    newerTerm: 'higher term',
    retry: (command: string) => `retry ${command}`,
    alone: 'reaches nobody',
    inMajority: 'in the majority',
    unanswered: (command: string) => `${command}, no OK`,
  },
});
