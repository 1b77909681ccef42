import type { ExperimentResult, NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';

/** The number of split votes in each of many simulated runs. */
export type Sample = ExperimentResult & { readonly splitVotes: readonly number[] };

export const text = defineText('splitVoteLesson', {
  title: 'Split vote',
  summary: 'Elections with equal timeouts, and then with randomized ones.',
  source: 'Extended Raft paper, sections 5.2 and 9.3',
  keyTerms: {
    split: ['Split vote'],
    randomized: ['Randomized timeouts'],
  },
  steps: {
    predict: ({ leader, first, second, minMs }: NamedFacts<'leader' | 'first' | 'second', 'minMs'>) => ({
      headline: `Suppose that every election timeout is exactly ${minMs} ms.`,
      body: `Why are Raft’s [election timeouts](electionTimeout) random? Here they are not. Each [heartbeat](heartbeat) restarts both followers’ timers with the same length. Next, the leader, ${leader}, crashes.`,
      question: `${leader} crashes. What is ${first}’s total of votes in the next term?`,
      choices: {
        none: {
          label: 'No votes',
          reply: `${first} times out before ${second}’s request arrives, and a candidate votes for itself.`,
        },
        one: { label: 'One vote', reply: `${first} gets only its own vote, and so does ${second}.` },
        two: {
          label: 'Two votes',
          reply: `${second} has already voted for itself. A vote is final, and Raft has no tie-breaker.`,
        },
        three: {
          label: 'Three votes',
          reply: `A crashed node cannot vote, and ${second} is a candidate too.`,
        },
      },
    }),
    split: ({ first, second, term }: NamedFacts<'first' | 'second', 'term'>) => ({
      headline: 'Both time out together and vote for themselves, so nobody wins.',
      body: `A node has one vote per [term](term), so ${first} and ${second} refuse each other. Neither [candidate](candidate) has a [majority](majority), and term ${term} has no leader. This is a [split vote](splitVote).`,
    }),
    repeated: ({ term }: NamedFacts<never, 'term'>) => ({
      headline: 'They retry together, and split the vote again and again.',
      body: `A candidate that times out starts a new term. These two have reached term ${term}, and could go on forever. No data is lost, but without a leader no write can succeed.`,
    }),
    explore: ({ sampleSize }: NamedFacts<never, 'sampleSize'>) => ({
      headline: 'How much randomness breaks the tie?',
      body: `Widen the range from which nodes pick their timeouts. You watch one new run, and the bars count ${sampleSize} more. A message takes about 25 ms here. A faster network would split fewer votes.`,
    }),
    randomized: ({ leader, minMs, maxMs }: NamedFacts<'leader', 'minMs' | 'maxMs'>) => ({
      headline: `Raft picks each timeout at random, here from ${minMs} to ${maxMs} ms.`,
      body: `This new run uses the range that the Raft paper recommends. A node picks again whenever its timer restarts, so the rings differ. Next, ${leader} crashes again.`,
    }),
    conclusion: ({ early, late }: NamedFacts<'early' | 'late'>) => ({
      headline: `${early}’s request arrives before ${late} times out, so ${early} wins.`,
      body: 'A head start of one message delay is enough. Random timeouts do not rule out a split vote, but every term is a fresh chance, so a long series is very unlikely.',
    }),
  },
  experiment: () => ({
    label: 'Election timeout',
    formatValue: (maxMs: number) => `150–${maxMs} ms`,
    describe: ({ splitVotes }: Sample) => {
      const share = `${splitVotes.filter((count) => count > 0).length} of ${splitVotes.length}`;
      return { summary: `${share} split`, headline: `With this range, ${share} runs have a split vote.` };
    },
  }),
  figure: {
    voter: 'vote of',
    term: (term: number) => `term ${term}`,
    winner: 'Winner',
    nobody: 'nobody',
    splitVotes: ['No split vote', 'One split vote', 'Two or more'],
    runs: (count: number, total: number) => `${count} of ${total} runs`,
  },
});
