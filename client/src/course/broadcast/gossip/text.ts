import type { ExperimentResult, NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';
import type { GossipStatistics } from './statistics.js';

/** How many nodes have delivered a message, including its sender, and how many running nodes have not. */
export type BroadcastSpread = { readonly reached: number; readonly missed: number };
type FirstRound = NamedFacts<'sender' | 'pizza', 'fanOut'>;

export const text = defineText('gossipLesson', {
  title: 'Gossip',
  summary: 'Epidemic broadcast: a random fan-out, its duplicates, and anti-entropy.',
  source:
    'Demers et al. (1987), section 1; Cachin, Guerraoui and Rodrigues (2011), section 3.8; for ln(N) + c, Kermarrec, Massoulié and Ganesh (2003)',
  keyTerms: {
    spread: ['Gossip', 'Spanning tree'],
    conclusion: ['Anti-entropy'],
  },
  steps: {
    firstRound: ({ sender, pizza, fanOut }: FirstRound) => ({
      headline: `Nodes send what is new to ${fanOut} random ${fanOut === 1 ? 'peer' : 'peers'}. ${sender} starts with ${pizza}.`,
      body: `Sending to everyone burdens one sender. [Gossip](gossip) needs more messages, but spreads that load: each node forwards what is new to a few random peers. Their number is the [fan-out](fanOut). Next, ${sender} crashes.`,
    }),
    predict: ({
      sender,
      pizza,
      fanOut,
      doubleFanOut,
      tripleFanOut,
    }: FirstRound & NamedFacts<never, 'doubleFanOut' | 'tripleFanOut'>) => ({
      headline: `${sender} has crashed, so the rest is up to the receivers.`,
      body: `No node knows which others have ${pizza}, so several may pick the same peer. Suppose that one node receives it three times.`,
      question: `If a node gets ${pizza} three times, how many copies does it send?`,
      choices: {
        once: {
          label: `${fanOut}`,
          reply: 'It forwards only after the first copy. That is why the gossip ends.',
        },
        twice: {
          label: `${doubleFanOut}`,
          reply: 'Some variants continue after a duplicate. This one forwards only what is new.',
        },
        always: {
          label: `${tripleFanOut}`,
          reply: 'If duplicates were forwarded too, the copies would circulate for ever.',
        },
      },
    }),
    spread: ({ pizza, reached, missed }: BroadcastSpread & NamedFacts<'pizza'>) => ({
      headline:
        missed !== 0
          ? `Each receiver forwards once. ${pizza} reaches ${reached} nodes and misses ${missed}.`
          : `Each receiver forwards once. This time, ${pizza} reaches all ${reached} nodes.`,
      body: 'The first copies form a [spanning tree](spanningTree) of the nodes reached. Any other copy is a duplicate, and is dropped. Gossip outlives its sender, but misses a node that no peer happens to pick.',
    }),
    explore: ({ nodes, runs }: NamedFacts<never, 'nodes' | 'runs'>) => ({
      headline: 'Which fan-out almost always reaches every node?',
      body: `In this new cluster of ${nodes}, any node can pick any other. The tree shows one run, and the bars summarise ${runs} more. The last bar compares their mean cost with flooding, in which everyone sends to everyone.`,
    }),
    conclusion: ({ message, unreachable: [node] }: { message: string; unreachable: readonly string[] }) => ({
      headline:
        node === undefined
          ? `Anti-entropy brings ${message} to the nodes that gossip missed.`
          : `${node} is briefly unreachable and misses ${message}. Anti-entropy repairs that.`,
      body: 'Picking ln(N) + 3 peers among all N nodes makes a miss unlikely, but not impossible. So nodes also run [anti-entropy](antiEntropy): each periodically compares its messages with a random peer’s, and they exchange the missing ones.',
    }),
  },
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
    title: (value: string, fanOut: number, nodes: number) => `${value}: fan-out ${fanOut}, ${nodes} nodes`,
    completeRuns: 'Runs with no miss',
    meanReached: 'Mean coverage',
    meanCopies: 'Copies vs flooding',
  },
});
