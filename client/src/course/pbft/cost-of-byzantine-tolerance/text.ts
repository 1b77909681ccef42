import type { ExperimentResult } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';
import type { Costs } from './message-counts.js';

export const text = defineText('costOfByzantineToleranceLesson', {
  experiment: () => ({
    label: 'Cluster size',
    formatValue: (size: number) => `${size} nodes`,
    describe: ({ size, raft, pbft }: ExperimentResult & Costs & { readonly size: number }) => ({
      summary: `Raft ${raft}, PBFT ${pbft}`,
      headline: `Among ${size} nodes, Raft sends ${raft} messages and PBFT sends ${pbft}.`,
    }),
  }),
  figure: {
    leader: 'leader',
    follower: 'follower',
    acknowledge: 'acknowledge',
    index: (index: number) => `index ${index}`,
    applied: 'applied',
    contents: (victim: string, lie: string, entry: string) =>
      `Sent to ${victim}: ${lie}. To the others: ${entry}.`,
    unchecked: 'No message goes from one follower to another.',
    raftTotal: (count: number) => `Raft: ${count} messages, all to or from the leader`,
    pbftTotal: (count: number) => `PBFT: ${count} messages, as all nodes cross-check`,
    messages: (size: number) => `messages, ${size} nodes`,
  },
});
