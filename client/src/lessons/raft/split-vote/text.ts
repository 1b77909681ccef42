import { defineText } from '../../../ui/text/language.js';
import type { NamedFacts } from '../../lesson.js';

export const text = defineText('splitVoteLesson', {
  title: 'Split vote',
  summary: 'Several candidates in one term, first with equal and then with randomized election timeouts.',
  source: 'Extended Raft paper, sections 5.2 and 9.3',
  keyTerms: {
    predict: ['Split vote'],
    tied: ['Randomized timeouts'],
  },
  steps: {
    equal: ({ leader, timeoutMs }: NamedFacts<'leader', 'timeoutMs'>) => ({
      body: `In this run, every node has the same [election timeout](electionTimeout): exactly ${timeoutMs} ms. Each [heartbeat](heartbeat) restarts all four rings together. Now the leader, ${leader}, will crash.`,
    }),
    candidates: ({ term }: NamedFacts<never, 'term'>) => ({
      body: `All four followers timed out before any of them received a RequestVote. Each is now a [candidate](candidate) for [term](term) ${term} and has voted for itself.`,
    }),
    predict: ({ term }: NamedFacts<never, 'term'>) => ({
      body: `A node has only one vote per term, so every request was refused. Each candidate has one vote and needs three. This is a [split vote](splitVote): term ${term} has no leader so far.`,
      question: 'What happens next?',
      choices: {
        lowestId: {
          label: 'The candidate with the lowest id wins the tie.',
          reply: 'Raft does not rank its nodes. Only a majority of votes makes a leader.',
        },
        withdraw: {
          label: 'Some candidates withdraw and vote for another.',
          reply:
            'A vote is final for its term. If nodes could vote twice, two candidates could both reach a majority.',
        },
        tieAgain: {
          label: 'They all start a new term, and tie again.',
          reply: 'Their timeouts are equal and restarted together, so they expire together again.',
        },
      },
    }),
    repeated: ({ secondTerm, thirdTerm }: NamedFacts<never, 'secondTerm' | 'thirdTerm'>) => ({
      body: `The candidates timed out together and split the vote again in term ${secondTerm}, and once more in term ${thirdTerm}. This can repeat indefinitely. No data is lost, but without a leader the cluster cannot commit any command.`,
    }),
    randomized: ({ leader, minMs, maxMs }: NamedFacts<'leader', 'minMs' | 'maxMs'>) => ({
      body: `This new run uses Raft’s solution, randomized election timeouts. Whenever a node restarts its timeout, it picks a random length between ${minMs} and ${maxMs} ms. That makes ties rare, so we will force one: ${leader} crashes, and all four followers time out at once.`,
    }),
    tied: ({ term }: NamedFacts<never, 'term'>) => ({
      body: `The vote in term ${term} is split, just as before. But each candidate picked a new random timeout when its election began, so the rings now run out at different times. Watch which one runs out first.`,
    }),
    conclusion: ({ winner, term }: NamedFacts<'winner', 'term'>) => ({
      body: `${winner} won term ${term}, because its RequestVote reached enough nodes before they timed out themselves. Randomized timeouts do not rule out a split vote, but each new term is a fresh chance, so a long series of them is very unlikely.`,
    }),
  },
});
