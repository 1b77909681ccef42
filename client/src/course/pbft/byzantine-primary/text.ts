import type { ExperimentResult, NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';
import { joinNames } from '../../../ui/text/names.en.js';

/** The primary sent pizza to the `matching` backups, and tea to the `deceived` one. */
type Split = NamedFacts<'primary' | 'deceived'> & { readonly matching: readonly string[] };

export const text = defineText('byzantinePrimaryLesson', {
  title: 'A Byzantine primary',
  summary: 'Equivocation, or two requests under one sequence number, and the view change.',
  source: 'PBFT paper (Castro and Liskov, 1999), sections 4.2, 4.4 and 4.5.2',
  keyTerms: {
    predict: ['Equivocation'],
    viewChange: ['View change'],
  },
  steps: {
    requests: ({ primary, pizza, tea }: NamedFacts<'primary' | 'pizza' | 'tea'>) => ({
      headline: `The primary, ${primary}, decides whether ${pizza} or ${tea} comes first.`,
      body: `Clients sign their requests, so a [primary](primary) cannot invent one. But it does assign the [sequence numbers](sequenceNumber). Next, ${primary} becomes [Byzantine](byzantine).`,
    }),
    predict: ({ primary, deceived, pizza, tea }: NamedFacts<'primary' | 'deceived' | 'pizza' | 'tea'>) => ({
      headline: `${primary} is Byzantine, and proposes both requests as #1.`,
      body: 'This is [equivocation](equivocation). Each [backup](backup) has seen only one validly signed PRE-PREPARE, and has accepted it. Now the backups exchange their PREPAREs.',
      question: `While ${primary} is primary, what gets a quorum as #1 at ${deceived}?`,
      choices: {
        pizza: {
          label: `Only ${pizza}`,
          reply:
            'A backup does not follow the majority. It counts only votes that match its own PRE-PREPARE.',
        },
        tea: {
          label: `Only ${tea}`,
          reply: `Only ${primary} and ${deceived} vote for ${tea}, and a quorum is three.`,
        },
        neither: {
          label: 'Neither',
          reply: `${deceived} has two votes for ${tea}, and does not count those for ${pizza}.`,
        },
        both: {
          label: 'Both',
          reply: 'Votes for different requests do not add up, and a backup accepts only one of them.',
        },
      },
    }),
    prepared: ({ primary, matching, deceived, pizza, tea }: Split & NamedFacts<'pizza' | 'tea'>) => ({
      headline: `${deceived} has no quorum. Only the other backups prepare ${pizza}.`,
      body: `${joinNames(matching)} have a [quorum](quorum) and are [prepared](prepared). In one [view](view), a backup accepts only one request per number, so ${tea} cannot get a third vote. ${primary} now withholds COMMIT, and nothing is executed.`,
    }),
    explore: ({ primary }: NamedFacts<'primary'>) => ({
      headline: 'Can you make two backups execute different requests?',
      body: `Play ${primary} in a new cluster, and choose what each backup receives as #1. This time, ${primary} also sends each one a matching COMMIT.`,
    }),
    viewChange: ({ primary, matching, deceived }: Split) => ({
      headline: `Two backups time out and ask to replace ${primary}. ${deceived} joins them.`,
      body: `In the stalled cluster, ${joinNames(matching)} start a [view change](viewChange), with proof of what they prepared. One VIEW-CHANGE could be Byzantine, but f + 1 = 2 include a correct replica’s. So ${deceived} joins before timing out.`,
    }),
    conclusion: ({ successor, pizza, tea }: NamedFacts<'successor' | 'pizza' | 'tea'>) => ({
      headline: `The new primary, ${successor}, keeps ${pizza} as #1, and it is executed.`,
      body: `With three VIEW-CHANGEs, ${successor} starts view 1. They prove ${pizza} prepared, so it may have executed and must be proposed again; ${tea} will follow. Backups check NEW-VIEW against the VIEW-CHANGEs. The attack has only caused a delay.`,
    }),
  },
  experiment: ([, ...backups]: readonly string[]) => ({
    label: `What ${joinNames(backups)} receive`,
    formatValue: (plan: 'same' | 'oneTea' | 'twoTeas' | 'oneEach') =>
      ({
        same: 'pizza, pizza, pizza',
        oneTea: 'pizza, tea, pizza',
        twoTeas: 'pizza, tea, tea',
        oneEach: 'pizza, tea, nothing',
      })[plan],
    describe: ({ executed }: ExperimentResult & { readonly executed: readonly string[] }) =>
      executed[0] === undefined
        ? { summary: 'nothing executed', headline: 'Neither request has a quorum, so nothing is executed.' }
        : {
            summary: `${executed.length} execute ${executed[0]}`,
            headline: `${executed.length} backups execute ${executed[0]}, and none executes anything else.`,
          },
  }),
  figure: {
    afterTimeout: 'on timeout',
    afterOthers: 'on f + 1 others',
    viewChangeNote: 'Circles count the replicas that ask for view 1.',
  },
});
