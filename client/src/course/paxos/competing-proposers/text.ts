import type { NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';

export const text = defineText('competingProposersLesson', {
  title: 'Competing proposers',
  summary: 'A Prepare with a low proposal number, an Accept that is overtaken, livelock and backoff.',
  source: 'Lamport, “Paxos Made Simple”, sections 2.2 and 2.4',
  keyTerms: {
    lowPrepare: ['Rejected Prepare'],
    overtaken: ['Rejected Accept'],
    livelock: ['Growing proposal numbers', 'Livelock'],
  },
  steps: {
    rivals: ({
      winner,
      loser,
      pizza,
      tea,
      low,
      first,
    }: NamedFacts<'winner' | 'loser' | 'pizza' | 'tea', 'low' | 'first'>) => ({
      headline: `${loser} proposes ${tea}, and ${winner} prefers ${pizza}.`,
      body: `${loser} has completed phase 1 with number ${first}, but its Accept is delayed. ${winner} starts with number ${low}. All three [acceptors](acceptor) receive the same messages, so only one is drawn.`,
    }),
    lowPrepare: ({ winner, low, first }: NamedFacts<'winner', 'low' | 'first'>) => ({
      headline: `Prepare ${low} is refused, because ${first} was promised.`,
      body: `${winner} needs a higher [proposal number](proposalNumber). Such a number combines a counter or a timestamp, which grows, with the node’s id, which makes it unique. These five nodes use counter × 5 + id.`,
    }),
    predict: ({
      winner,
      loser,
      pizza,
      tea,
      first,
      second,
    }: NamedFacts<'winner' | 'loser' | 'pizza' | 'tea', 'first' | 'second'>) => ({
      headline: `${winner} retries with number ${second} and receives promises.`,
      body: `${winner}’s Accept is delayed too. Next, only ${loser}’s Accept ${first} arrives.`,
      question: `If only Accept ${first} arrives now, what will the acceptors hold?`,
      choices: {
        nothing: {
          label: 'No value',
          reply: 'An acceptor compares every Accept with the highest number that it has promised.',
        },
        old: {
          label: `${tea}, with number ${first}`,
          reply: 'A promise does not reserve an acceptor. A higher promise replaces it.',
        },
        renumbered: {
          label: `${tea}, with number ${second}`,
          reply: 'Only a proposer can give a value a new number.',
        },
        other: {
          label: `${pizza}, with number ${second}`,
          reply: `A Prepare carries no value, so they have not received ${pizza}.`,
        },
      },
    }),
    overtaken: ({ loser, first, second }: NamedFacts<'loser', 'first' | 'second'>) => ({
      headline: `Prepare ${second} overtook Accept ${first}, which is refused.`,
      body: `The acceptors keep their latest [promise](promise). ${loser} has been preempted, and must repeat phase 1 with a number above ${second}.`,
    }),
    explore: () => ({
      headline: 'What if acceptors did not keep their promises?',
      body: 'Go back to when both Accept messages were delayed. Switch the rule off, and let them arrive one after the other.',
    }),
    livelock: ({
      first,
      second,
      third,
      fourth,
    }: NamedFacts<never, 'first' | 'second' | 'third' | 'fourth'>) => ({
      headline: 'If both keep retrying without waiting, a value might never be chosen.',
      body: `With the rule on, each new Prepare can overtake the other [proposer](proposer)’s Accept. The numbers grow (${first}, ${second}, ${third}, ${fourth}), and this could continue forever. It is called [livelock](livelock).`,
    }),
    conclusion: ({ winner, loser, pizza }: NamedFacts<'winner' | 'loser' | 'pizza'>) => ({
      headline: `${loser} waits before retrying, so ${winner}’s ${pizza} is chosen.`,
      body: 'Waiting for a random time, called [backoff](backoff), makes this likely. The paper’s remedy is to elect a single proposer. Competing proposers can delay the choice, but can never get two different values [chosen](chosen).',
    }),
  },
  experiment: () => ({
    label: 'Acceptors keep their promises',
    describe: ({
      isViolation,
      chosen,
    }: {
      readonly isViolation: boolean;
      readonly chosen: readonly string[];
    }) =>
      isViolation
        ? {
            summary: 'two values chosen',
            headline: `Agreement is violated: both ${chosen.join(' and ')} are chosen.`,
          }
        : { summary: 'one value chosen', headline: `Only ${chosen[0]} is chosen.` },
  }),
  figure: {
    refused: (request: string) => `${request}: refused`,
    oneOfThree: (name: string) => `${name} (and 2 more)`,
  },
});
