import { defineText } from '../../../ui/text/language.js';
import { joinNames } from '../../../ui/text/names.en.js';

/** Two overlapping sets of replicas, A and B. */
export type Overlap = {
  readonly onlyA: readonly string[];
  readonly both: readonly string[];
  readonly onlyB: readonly string[];
};
/** The replicas that vote for `pizza` before `tea` (A), and those that vote for the reverse (B). */
export type Votes = Overlap & { readonly pizza: string; readonly tea: string };
type Colluders = { primary: string; partner: string };

export const text = defineText('whyThreeFPlusOneLesson', {
  title: 'Why 3f + 1',
  summary: 'Quorum intersection, and two colluding Byzantine nodes among four replicas and among seven.',
  source: 'PBFT paper (Castro and Liskov, 1999), sections 3 and 4.2',
  keyTerms: {
    overlap: ['Quorum intersection'],
    conclusion: ['3f + 1'],
  },
  steps: {
    overlap: ({ both }: Overlap) => ({
      body: `This cluster has 3f + 1 = 4 [replicas](replica), so it tolerates f = 1 Byzantine node. A [quorum](quorum) is any 2f + 1 = 3 replicas. Two quorums have 3 + 3 members, but there are only four replicas, so they share at least f + 1 = 2: here, ${joinNames(both)}.`,
    }),
    collude: ({ primary, partner, pizza, tea }: Colluders & { pizza: string; tea: string }) => ({
      body: `The [primary](primary), ${primary}, is about to propose a batch with ${pizza} and ${tea}. Now ${primary} and ${partner} will both become [Byzantine](byzantine) and [collude](collusion): they will [equivocate](equivocation) according to one plan. The other two replicas stay [correct](correctNode).`,
    }),
    predict: ({ primary, partner, onlyA, onlyB, pizza, tea }: Votes & Colluders) => ({
      body: `${primary} has sent ${joinNames(onlyA)} a PRE-PREPARE with ${pizza} first, and ${joinNames(onlyB)} one with ${tea} first. In the next two phases, ${primary} and ${partner} will send each of them votes for the order that it received.`,
      question: 'What will the two correct replicas execute?',
      choices: {
        nothing: {
          label: 'Nothing. PBFT stops, but it stays safe.',
          reply: 'Two silent replicas would only stop it. These two vote, and their votes count.',
        },
        same: {
          label: 'The same order. Only one can get a quorum.',
          reply: 'That is true only if a correct replica belongs to both quorums.',
        },
        both: {
          label: 'Different orders. Each one gets a quorum.',
          reply: 'Each correct replica counts its own vote and two from the colluders.',
        },
      },
    }),
    violated: ({ onlyA, both, onlyB, pizza, tea }: Votes) => ({
      body: `${joinNames(onlyA)} executed ${pizza} first, and ${joinNames(onlyB)} executed ${tea} first. [Agreement](agreement) is violated, although both followed the protocol. The two quorums overlap only in ${joinNames(both)}, who voted for both orders. Four replicas tolerate one Byzantine node, but not two.`,
    }),
    seven: ({ colluders }: Overlap & { colluders: readonly string[] }) => ({
      body: `This is a new run with seven replicas, so f = 2 and a quorum is 5. Any two quorums now share at least f + 1 = 3 replicas. ${joinNames(colluders)} will become Byzantine again and repeat the same attack.`,
    }),
    holds: ({ onlyA, onlyB, pizza, tea }: Votes) => ({
      headline: 'Agreement holds.',
      body: `The colluders voted for both orders again, but each correct replica voted only once. The order with ${tea} first has ${onlyB.length + 2} votes and is [prepared](prepared). The one with ${pizza} first has ${onlyA.length + 2} and never will be. The colluders can stall the batch until a [view change](viewChange), but agreement holds.`,
    }),
    conclusion: (_: Overlap) => ({
      headline: 'Agreement holds.',
      body: 'Of n replicas, f may stay silent, so a quorum can be at most n − f. Even two such quorums may share only n − 2f replicas. One of those must be correct, so n − 2f ≥ f + 1. Hence n ≥ 3f + 1.',
      table: [
        ['Replicas', 'Quorum', 'Overlap', 'With two colluders'],
        ['4', '3', '2', 'agreement violated'],
        ['7', '5', '3', 'agreement holds'],
      ],
    }),
  },
});

/** Text for the figure of two overlapping sets of replicas. */
export const overlapText = defineText('overlapFigure', {
  quorums: 'Two quorums',
  quorum: (name: string, size: number, all: number) => `Quorum ${name}: ${size} of ${all} replicas`,
  shared: (count: number) => `In both: f + 1 = ${count}`,
  votes: 'Votes for each order',
  order: (first: string, second: string) => `${first}, then ${second}`,
  tally: (votes: number, quorum: number) =>
    votes >= quorum ? `✓ ${votes} votes: a quorum` : `${votes} of ${quorum} votes: no quorum`,
  votedTwice: 'Voted for both',
  byzantine: 'Byzantine',
  violated: '✗ Both orders have a quorum. Agreement is violated.',
  holds: '✓ Only one order has a quorum. Agreement holds.',
});
