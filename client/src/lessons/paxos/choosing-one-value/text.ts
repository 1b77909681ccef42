import { defineText } from '../../../ui/text/language.js';
import type { NamedFacts } from '../../lesson.js';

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
      idle,
      early,
      both,
      late,
    }: NamedFacts<'proposer' | 'idle' | 'early' | 'both' | 'late'>) => ({
      body: `Paxos makes nodes agree on one value. It has three roles. ${proposer} and ${idle} are [proposers](proposer), which suggest values. ${early}, ${both} and ${late} are [acceptors](acceptor), which vote on them. Here, every node is also a [learner](learner), which finds out the result.`,
    }),
    prepare: ({ proposer, late, pizza, ballot }: NamedFacts<'proposer' | 'late' | 'pizza', 'ballot'>) => ({
      body: `${proposer} wants ${pizza}. In phase 1, it picks a [proposal number](proposalNumber), or ballot, that no other proposer uses and that grows with each attempt. It sends Prepare(${ballot}), which carries no value, to the acceptors. The Prepare for ${late} will be lost.`,
    }),
    promise: ({
      proposer,
      early,
      both,
      pizza,
      ballot,
    }: NamedFacts<'proposer' | 'early' | 'both' | 'pizza', 'ballot'>) => ({
      headline: 'Phase 1: a majority has promised.',
      body: `${early} and ${both} each replied with a [promise](promise) to reject proposals numbered below ${ballot}. Two of three acceptors are a [majority](majority), so phase 1 is complete. Neither has accepted a value before, so ${proposer} is free to propose ${pizza}.`,
    }),
    crash: ({ proposer, early }: NamedFacts<'proposer' | 'early'>) => ({
      body: `In phase 2, ${proposer} will ask the acceptors to accept its value. The value is [chosen](chosen) once a majority has done so. But before the request arrives, ${early}, one of the two acceptors that promised, crashes.`,
    }),
    predict: ({
      proposer,
      both,
      late,
      pizza,
      ballot,
    }: NamedFacts<'proposer' | 'both' | 'late' | 'pizza', 'ballot'>) => ({
      body: `${proposer} sends Accept(${ballot}, ${pizza}). Two acceptors are running: ${both}, which has promised, and ${late}, which never received the Prepare and has promised nothing.`,
      question: 'Will this proposal be chosen?',
      choices: {
        crashed: {
          label: 'No. Every acceptor that promised has to accept.',
          reply: 'Phase 2 needs a majority, but it need not be the majority that promised.',
        },
        chosen: {
          label: `Yes. ${both} and ${late} both accept it.`,
          reply: 'An acceptor accepts any proposal unless it has promised a higher number.',
        },
        unprepared: {
          label: `No. ${late} cannot accept without promising first.`,
          reply: 'A promise only restricts an acceptor. One that has promised nothing accepts any proposal.',
        },
      },
    }),
    chosen: ({ both, late, pizza }: NamedFacts<'both' | 'late' | 'pizza'>) => ({
      headline: 'Phase 2: a majority has accepted.',
      body: `${both} and ${late} accepted the proposal, which also counts as promising its number. They are a majority, so ${pizza} is now chosen, although no node knows that yet. Each of the two sends Accepted to the learners.`,
    }),
    conclusion: ({ pizza }: NamedFacts<'pizza'>) => ({
      body: `Every running learner has counted acceptances from a majority, and so has learned ${pizza}. Paxos chooses a value in two phases, prepare and accept. Each phase needs a majority of the acceptors, but not necessarily the same one.`,
    }),
  },
});
