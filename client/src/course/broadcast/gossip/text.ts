import type { ExperimentResult } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';
import type { GossipStatistics } from './statistics.js';

/** How many nodes have delivered a message, including its sender, and how many running nodes have not. */
export type BroadcastSpread = { readonly reached: number; readonly missed: number };

export const text = defineText('gossipLesson', {
  experiment: () => ({
    label: 'Fan-out',
    formatValue: (fanOut: number) => `${fanOut}`,
    describe: ({
      reached,
      missed,
      completeRuns,
      meanCopies,
    }: BroadcastSpread & GossipStatistics & ExperimentResult) => ({
      summary: `${completeRuns}% complete, ${Math.round(meanCopies)} copies`,
      headline: `This run reached ${reached} of ${reached + missed} nodes. ${completeRuns} of 100 runs reached all.`,
    }),
  }),
  figure: {
    title: (fanOut: number, nodes: number) => `${nodes} nodes, fan-out ${fanOut}`,
    completeRuns: 'Runs with no miss',
    meanReached: 'Mean coverage',
    meanCopies: 'Copies vs flooding',
  },
});
