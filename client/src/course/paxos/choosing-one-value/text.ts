import type { NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';

type Target = 'nobody' | 'oneAcceptor' | 'twoAcceptors' | 'proposer';
type Result = { readonly isViolation: boolean; readonly count: number; readonly isChosen: boolean };

export const text = defineText('choosingOneValueLesson', {
  title: 'Choosing one value',
  summary:
    'Consensus in two phases, prepare and accept: proposers, acceptors, learners and proposal numbers.',
  source: 'Lamport, “Paxos Made Simple”, sections 2.2 and 2.3',
  keyTerms: {
    roles: ['Proposer, acceptor and learner'],
    prepare: ['Proposal number'],
    promise: ['Phase 1: prepare and promise'],
    chosen: ['Phase 2: accept'],
  },
  steps: {
    roles: ({
      proposer,
      learner,
      early,
      both,
      late,
    }: NamedFacts<'proposer' | 'learner' | 'early' | 'both' | 'late'>) => ({
      headline: 'Paxos chooses one value, using three roles.',
      body: `${proposer} is a [proposer](proposer), which suggests a value. ${early}, ${both} and ${late} are [acceptors](acceptor), which vote on it. ${learner} acts as a [learner](learner), which finds out the result. One node may have several roles.`,
    }),
    prepare: ({ proposer, late, pizza, ballot }: NamedFacts<'proposer' | 'late' | 'pizza', 'ballot'>) => ({
      headline: `Phase 1: ${proposer} asks the acceptors for promises.`,
      body: `${proposer} prefers ${pizza}, but Prepare carries no value. It has only a [proposal number](proposalNumber), or ballot, here ${ballot}, which no other proposer uses. The copy for ${late} is delayed.`,
    }),
    promise: ({ early, both, ballot }: NamedFacts<'early' | 'both', 'ballot'>) => ({
      headline: 'Two of three have promised, which completes phase 1.',
      body: `${early} and ${both} each wrote a [promise](promise) to disk, and then replied: they will refuse proposals numbered below ${ballot}. They are a [majority](majority), and neither reported an earlier value. Next, ${early} crashes.`,
    }),
    predict: ({ proposer, both, late, pizza }: NamedFacts<'proposer' | 'both' | 'late' | 'pizza'>) => ({
      headline: `Phase 2: ${proposer} asks them to accept ${pizza}.`,
      body: `${both} has promised. ${late} has still not received the Prepare.`,
      question: `Who will accept ${pizza}?`,
      choices: {
        none: {
          label: 'Neither of them',
          reply: 'Each acceptor decides alone. The crash of another one does not affect it.',
        },
        promised: {
          label: `Only ${both}`,
          reply: 'A promise only restricts an acceptor. One that has promised nothing accepts any proposal.',
        },
        free: {
          label: `Only ${late}`,
          reply: 'A promise rules out only lower numbers, not the promised one.',
        },
        all: {
          label: 'Both of them',
          reply: 'An acceptor accepts any proposal unless it has promised a higher number.',
        },
      },
    }),
    chosen: ({ both, late, pizza }: NamedFacts<'both' | 'late' | 'pizza'>) => ({
      headline: `A majority has accepted, so ${pizza} is chosen.`,
      body: `${both} and ${late} wrote the proposal to disk, which also counts as promising its number. That makes ${pizza} [chosen](chosen), although no node knows it yet. Each phase needs a majority; the two may differ.`,
    }),
    explore: () => ({
      headline: 'Which crashes keep a value from being chosen?',
      body: 'In this new run, all three acceptors have promised. Choose who crashes just before the Accept is sent.',
    }),
    conclusion: ({ learner, pizza }: NamedFacts<'learner' | 'pizza'>) => ({
      headline: `${learner} counts two acceptances and learns ${pizza}.`,
      body: 'Back in the first run, the acceptors notify the learners. A learner knows the chosen value once a majority has reported accepting the same proposal.',
    }),
  },
  experiment: ([proposer, , first, , third]: readonly string[]) => ({
    label: 'Who crashes?',
    formatValue: (target: Target) =>
      ({
        nobody: 'Nobody',
        oneAcceptor: `${third}`,
        twoAcceptors: `${first} and ${third}`,
        proposer: `${proposer}`,
      })[target],
    describe: ({ count, isChosen }: Result) => ({
      summary: isChosen ? 'chosen' : 'nothing chosen',
      headline:
        count === 0
          ? 'Nothing is chosen yet, but another proposer could take over.'
          : `${count} of 3 accepted, so ${isChosen ? 'the value is chosen' : 'nothing is chosen yet'}.`,
    }),
  }),
});
