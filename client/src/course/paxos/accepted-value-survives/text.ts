import type { NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';

export const text = defineText('acceptedValueSurvivesLesson', {
  title: 'An interrupted proposal',
  summary: 'A proposer crashes in phase 2. What happens to an accepted value when a later proposer starts?',
  source: 'Lamport, “Paxos Made Simple”, section 2.2',
  keyTerms: {
    adopted: ['Adopting an accepted value'],
  },
  steps: {
    partial: ({ first, earlier, pizza }: NamedFacts<'first' | 'earlier' | 'pizza'>) => ({
      headline: `Only ${earlier} has accepted ${pizza}.`,
      body: `${first} completed phase 1, but its Accept has reached only one of three [acceptors](acceptor). That is not a [majority](majority), so ${pizza} is not [chosen](chosen).`,
    }),
    rival: ({ second, unknown, later, tea }: NamedFacts<'second' | 'unknown' | 'later' | 'tea'>) => ({
      headline: `${second} proposes ${tea}, and only ${later} accepts it.`,
      body: `A [promise](promise) reports what the acceptor last accepted. ${second} had promises only from ${unknown} and ${later}, which reported nothing, so it was free to propose ${tea}. Next, ${second} and ${unknown} crash.`,
    }),
    predict: ({ first, pizza, tea, ballot }: NamedFacts<'first' | 'pizza' | 'tea', 'ballot'>) => ({
      headline: `${first} tries again with a higher number.`,
      body: `${first}’s delayed Accept was refused, so it sends Prepare ${ballot}. Both running acceptors will promise.`,
      question: `Which value may ${first} propose in phase 2?`,
      choices: {
        pizza: {
          label: `Only ${pizza}`,
          reply: 'Being first, or being the proposer’s own, gives a value no priority.',
        },
        tea: { label: `Only ${tea}`, reply: 'It was accepted with the higher proposal number.' },
        either: {
          label: 'Either of them',
          reply: `For all ${first} knows, ${tea} is already chosen.`,
        },
        neither: {
          label: 'Neither of them',
          reply: 'Two promises are a majority, even if they report different values.',
        },
      },
    }),
    adopted: ({ first, unknown, tea }: NamedFacts<'first' | 'unknown' | 'tea'>) => ({
      headline: `${first} proposes ${tea}, which has the higher number.`,
      body: `A [proposer](proposer) must adopt the value of the highest-numbered proposal that the promises report. ${first} cannot know whether ${unknown} accepted ${tea} too, which would have made it chosen.`,
    }),
    explore: ({ first, unknown, tea }: NamedFacts<'first' | 'unknown' | 'tea'>) => ({
      headline: `What if ${unknown} had accepted ${tea} before crashing?`,
      body: `In this other history, ${tea} is already chosen. ${first} will receive exactly the same promises as before. Switch the rule off, so that it proposes its own value.`,
    }),
    conclusion: ({ tea }: NamedFacts<'tea'>) => ({
      headline: `Back in the first run, ${tea} is chosen without its original proposer.`,
      body: 'Once a value is chosen, every majority includes an acceptor that accepted it. Because proposers adopt the highest-numbered reported value, every higher-numbered proposal has the chosen value.',
    }),
  },
  experiment: () => ({
    label: 'Adopt the reported value',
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
});
