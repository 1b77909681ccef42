import { defineText } from '../../../ui/text/language.js';
import type { NamedFacts } from '../../lesson.js';

export const text = defineText('acceptedValueSurvivesLesson', {
  title: 'An interrupted proposal',
  summary: 'A proposer crashes in phase 2. What happens to an accepted value when a later proposer starts?',
  source: 'Lamport, “Paxos Made Simple”, section 2.2',
  keyTerms: {
    adopted: ['Adopting an accepted value'],
  },
  steps: {
    partial: ({ first, holder, unknown, pizza }: NamedFacts<'first' | 'holder' | 'unknown' | 'pizza'>) => ({
      headline: `Only ${holder} has accepted ${pizza}.`,
      body: `${first} completed phase 1, but its Accept has reached only one of three [acceptors](acceptor). That is not a [majority](majority), so ${pizza} is not [chosen](chosen). Now ${first} and ${unknown} crash.`,
    }),
    predict: ({
      next,
      pizza,
      tea,
      earlier,
      ballot,
    }: NamedFacts<'next' | 'pizza' | 'tea', 'earlier' | 'ballot'>) => ({
      headline: `${next} starts a new proposal.`,
      body: `The other [proposer](proposer), ${next}, wants ${tea}. It sends Prepare(${ballot}). That [proposal number](proposalNumber) is higher than ${earlier}, so both running acceptors will reply with a [promise](promise).`,
      question: `Which value will ${next} propose in phase 2?`,
      choices: {
        adopted: {
          label: `${pizza}, because a promise will report it.`,
          reply: 'One promise that reports an accepted value is enough to bind the proposer.',
        },
        oldest: {
          label: `${pizza}, because it was proposed first.`,
          reply: `Being first does not matter. If no promise reported ${pizza}, ${next} could propose ${tea}.`,
        },
        higher: {
          label: `${tea}, because the higher proposal number wins.`,
          reply: 'A higher number lets a proposer proceed, but does not let it pick any value.',
        },
        unchosen: {
          label: `${tea}, because no majority has accepted ${pizza}.`,
          reply: `You can see that, but ${next} cannot. It has replies from only two acceptors.`,
        },
      },
    }),
    adopted: ({ next, holder, unknown, pizza }: NamedFacts<'next' | 'holder' | 'unknown' | 'pizza'>) => ({
      headline: `${next} gives up its own value and proposes ${pizza}.`,
      body: `${holder}’s promise reported ${pizza}. A proposer must adopt the value of the highest-numbered proposal reported. ${next} cannot know whether ${unknown} accepted ${pizza} too, which would have made it chosen.`,
    }),
    explore: ({ next, unknown, pizza }: NamedFacts<'next' | 'unknown' | 'pizza'>) => ({
      headline: 'What if a proposer kept its own value?',
      body: `This time ${unknown} did accept ${pizza}, so it is chosen. ${next} will receive exactly the same promises as before. Switch the rule off.`,
    }),
    conclusion: ({ pizza }: NamedFacts<'pizza'>) => ({
      headline: `${pizza} is chosen, although its proposer crashed.`,
      body: 'Once a value is chosen, every majority includes an acceptor that accepted it. Because proposers adopt the highest-numbered reported value, every higher-numbered proposal has the chosen value.',
    }),
  },
  experiment: () => ({
    label: 'Adopt the reported value',
    describe: ({
      isViolation,
      earlier,
      later,
    }: NamedFacts<'earlier' | 'later'> & { readonly isViolation: boolean }) =>
      isViolation
        ? {
            summary: 'two values chosen',
            headline: `Agreement is violated: both ${earlier} and ${later} are chosen.`,
          }
        : { summary: 'one value chosen', headline: `Both proposals choose ${later}.` },
  }),
});
