import type { ExperimentResult, NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';

type Result = ExperimentResult & { readonly votes: number; readonly isExecuted: boolean };

export const text = defineText('threePhasesLesson', {
  title: 'Three phases',
  summary: 'Pre-prepare, prepare and commit, quorums of 2f + 1, and a Byzantine node that stays silent.',
  source: 'PBFT paper (Castro and Liskov, 1999), sections 4.1 and 4.2',
  keyTerms: {
    prePrepare: ['Pre-prepare, prepare and commit'],
    predict: ['Byzantine node'],
  },
  steps: {
    prePrepare: ({ primary, pizza }: NamedFacts<'primary' | 'pizza'>) => ({
      headline: `Pre-prepare: the primary proposes ${pizza} as request #1.`,
      body: `PBFT’s 3f + 1 [replicas](replica) tolerate f [Byzantine nodes](byzantine), which may send anything. Here f is 1. The [primary](primary), ${primary}, gives the client’s request a [sequence number](sequenceNumber) and sends it to the [backups](backup). Time runs from left to right.`,
    }),
    prepare: () => ({
      headline: 'Prepare: the replicas check that they received the same request.',
      body: 'The primary might be Byzantine, so each backup votes by sending everyone PREPARE. A replica is [prepared](prepared) once it has the PRE-PREPARE (the primary’s vote) plus 2f matching PREPAREs: a [quorum](quorum) of 2f + 1 = 3.',
    }),
    commit: ({ pizza, silent }: NamedFacts<'pizza' | 'silent'>) => ({
      headline: `Commit: after a second vote, each executes ${pizza} and replies.`,
      body: `Every prepared replica sends COMMIT. Three COMMITs, counting its own, show a replica that enough are prepared for the order to survive a change of primary. Next, ${silent} becomes Byzantine.`,
    }),
    predict: ({ primary, silent, tea }: NamedFacts<'primary' | 'silent' | 'tea'>) => ({
      headline: `${primary} proposes ${tea}, but ${silent} no longer sends anything.`,
      body: `A [Byzantine node](byzantine) may also stay silent. The picture marks ${silent}, but the three [correct](correctNode) replicas do not know. Only two backups will send PREPARE, and a quorum is still three votes.`,
      question: 'How many correct replicas will fall short of a quorum of three votes?',
      choices: {
        none: { label: '0', reply: 'Each has the PRE-PREPARE and two PREPAREs, which makes three votes.' },
        primary: {
          label: '1',
          reply: 'Even the primary, which sends no PREPARE, has three votes. It counts its own PRE-PREPARE.',
        },
        backups: {
          label: '2',
          reply:
            'Each correct backup receives only one PREPARE, but it also counts its own and the PRE-PREPARE.',
        },
        all: { label: '3', reply: 'Two PREPAREs are enough, because the PRE-PREPARE is the third vote.' },
      },
    }),
    executed: ({ silent, tea }: NamedFacts<'silent' | 'tea'>) => ({
      headline: `Three votes are enough, so ${tea} is executed without ${silent}.`,
      body: `No phase waits for more than 2f + 1 replicas. The others cannot prove that ${silent} is Byzantine, because a slow link looks the same, and they do not need to.`,
    }),
    explore: ({ pizza }: NamedFacts<'pizza'>) => ({
      headline: 'Whose silence can stop a request?',
      body: `Each trial starts a new cluster, and the client sends ${pizza}. Choose who stays silent, and see how far the request gets before any timeout.`,
    }),
    conclusion: () => ({
      headline: 'The client accepts a result after f + 1 matching replies.',
      body: 'One reply could be false, but two include a correct replica’s. Correct replicas compute the same result: they may vote on requests in any order, but execute them deterministically, in the order of their sequence numbers.',
    }),
  },
  experiment: ([primary, second, third]: readonly string[]) => ({
    label: 'Who is silent',
    formatValue: (target: 'nobody' | 'backup' | 'twoBackups' | 'primary') =>
      ({ nobody: 'Nobody', backup: `${third}`, twoBackups: `${second} and ${third}`, primary: `${primary}` })[
        target
      ],
    describe: ({ votes, isExecuted }: Result) => {
      if (isExecuted)
        return {
          summary: 'executed',
          headline: `With ${votes} votes, every correct replica executes the request.`,
        };
      return votes === 0
        ? {
            summary: 'never proposed',
            headline: 'No proposal. A retry would make the backups replace the primary.',
          }
        : { summary: 'no quorum', headline: `More than f are silent, and ${votes} votes are not a quorum.` };
    },
  }),
  figure: {
    silent: 'silent',
    replies: (count: number, needed: number) => `${count} replies, ${needed} needed`,
  },
});
