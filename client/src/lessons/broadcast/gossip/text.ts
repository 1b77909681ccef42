import { defineText } from '../../../ui/text/language.js';

/** How far a broadcast has spread. */
export type BroadcastSpread = {
  /** Number of running nodes other than the sender. */
  others: number;
  /** Number of those nodes that have delivered the message. */
  reached: number;
  /** Number of copies that all nodes together have sent. */
  copies: number;
};
/** The number of peers that each node has, and how many of them it sends each message to. */
type FanOut = { peers: number; fanOut: number };
type FirstRound = BroadcastSpread & { sender: string; pizza: string };

export const text = defineText('gossipLesson', {
  title: 'Gossip',
  summary: 'Epidemic broadcast with a random fan-out, its redundancy, and Plumtree’s spanning tree.',
  source: 'Leitão, Pereira and Rodrigues, “Epidemic Broadcast Trees” (2007), sections 2 and 3',
  keyTerms: {
    spread: ['Gossip'],
    tree: ['Spanning tree'],
  },
  steps: {
    algorithm: ({ sender, pizza, peers, fanOut }: FanOut & { sender: string; pizza: string }) => ({
      body: `In a large cluster, a sender cannot afford to contact every node. In [gossip](gossip), it sends to a limited number of random peers, the [fan-out](fanOut). So does each receiver, once. Here that is ${fanOut < peers ? `${fanOut} of` : 'all'} ${peers} peers. ${sender} will now broadcast ${pizza}.`,
    }),
    firstRound: ({ sender, pizza, reached, others }: FirstRound) => ({
      body: `So far, ${sender} has reached ${reached} of the other ${others} nodes. They have [delivered](deliver) ${pizza}, and are shown in colour. At this moment, ${sender} crashes.`,
    }),
    predict: ({ sender, pizza, reached, others }: FirstRound) => ({
      body: `${sender} has crashed, and ${others - reached} nodes still lack ${pizza}. There are no acknowledgements and no failure detector, so no node knows which ones they are.`,
      question: `Which of them will deliver ${pizza}?`,
      choices: {
        none: {
          label: 'None, because the sender has crashed.',
          reply:
            'After the first round, gossip does not need the sender. Every receiver forwards the message.',
        },
        half: {
          label: 'About half, because the choices are random.',
          reply:
            'Each node makes its own random choice, so it is unlikely that all of them miss the same node.',
        },
        all: {
          label: 'All of them, or very nearly all.',
          reply: 'A node is missed only if no node that has the message chooses it.',
        },
      },
    }),
    spread: ({ pizza, reached, others }: BroadcastSpread & { pizza: string }) => ({
      body: `${reached} of the ${others} running nodes have delivered ${pizza}. The message spreads like an epidemic, in about log N rounds for N nodes. A fan-out of ln(N) + 4 reaches every node with high probability, but not with certainty. Even for 1,000 nodes, that is only 11 peers.`,
    }),
    redundancy: ({ reached, copies, peers, fanOut }: BroadcastSpread & FanOut) => ({
      body: `The price is redundancy: ${copies} copies, where ${reached} would have been enough. Nodes discard the duplicates. ${
        fanOut < peers
          ? `Flooding every peer would take about ${peers * peers} copies.`
          : 'In a cluster this small, gossip is the same as flooding.'
      }`,
    }),
    tree: ({ root, tea, kimbap }: { root: string; tea: string; kimbap: string }) => ({
      body: `This new run uses Plumtree, in which each node keeps a few neighbours. ${root}’s first broadcast, ${tea}, used all their links. Each link that carried a duplicate was pruned, and is now dashed. That leaves a [spanning tree](spanningTree) of solid links. Next, ${root} will broadcast ${kimbap}.`,
    }),
    conclusion: (
      facts: BroadcastSpread & { treeOthers: number; treeReached: number; treeCopies: number },
    ) => ({
      body: 'Gossip tolerates crashes because it is redundant. Plumtree removes most of the redundant copies: it sends the message along the tree, and only its ID along the dashed links. If a crash breaks the tree, a node that receives only the ID requests the message, which repairs the tree.',
      table: [
        ['', 'Nodes reached', 'Copies sent'],
        ['Fan-out gossip', `${facts.reached} of ${facts.others}`, `${facts.copies}`],
        ['Plumtree', `${facts.treeReached} of ${facts.treeOthers}`, `${facts.treeCopies}`],
      ],
    }),
  },
});
