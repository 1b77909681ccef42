import { defineText } from '../../../ui/text/language.js';

export const text = defineText('paxosByHandRound', {
  round: {
    title: 'Run Paxos by hand',
    goal: 'Decide what your node sends. Each of the four nodes is an acceptor, and two also propose.',
    question: 'A proposer has promises from a majority. Which value does it propose?',
    choices: {
      own: { label: 'Always its own', reply: 'That could replace a value that is already chosen.' },
      reported: {
        label: 'Its own, unless one promise reports a value',
        reply: 'One report may be the only sign of a chosen value.',
      },
      most: {
        label: 'Its own, unless most promises report a value',
        reply: 'Acceptors that have not answered may have accepted it too.',
      },
    },
    goals: {},
    verdicts: {
      adopted: {
        summary: 'Chosen in two phases',
        explain: (): string =>
          'In phase 1, each [promise](promise) ruled out lower ballots and reported what had been accepted. One reported pizza, so ballot 2 carried pizza instead of tea. In phase 2, a majority accepted it, which made it [chosen](chosen).',
      },
    },
  },
  states: {
    promised: (ballot: number) => `promised ${ballot}`,
    noPromise: 'no promise yet',
    accepted: (ballot: number) => `accepted in ${ballot}`,
    noValue: 'accepted nothing',
    learned: 'learned',
  },
  messages: {
    rejected: 'rejected',
    empty: 'no value',
    report: (ballot: number, value: string) => `${value} from ${ballot}`,
  },
  stories: {
    prepare: (name: string) => `${name} wants pizza, and has sent Prepare 1 to the [acceptors](acceptor).`,
    count: (name: string) => `${name} reads the [promises](promise) that have arrived.`,
    accept: (name: string) => `Phase 2: the acceptors that receive ${name}’s Accept answer it.`,
    rival: (name: string) => `${name} wants tea, and has sent Prepare 2.`,
    learn: (name: string) => `Each node counts the acceptances of ${name}’s proposal.`,
  },
  prepare: {
    sentence: (name: string, ballot: number) =>
      `Phase 1: ${name} asks for your [promise](promise) in [ballot](proposalNumber) ${ballot}.`,
    question: 'What does a correct acceptor answer?',
    choices: { promise: 'Promise, no value', report: 'Promise, report pizza', reject: 'Reject' },
    rule: 'An acceptor promises unless it has promised a higher ballot. It reports the last value that it accepted, if any.',
    reasons: {
      promise:
        'You will reject lower ballots from now on. You have accepted nothing, so you report no value.',
      report: 'Ballot 2 is higher, so you promise. You report pizza, because it may already be chosen.',
    },
  },
  accept: {
    sentence: (name: string, ballot: number) =>
      `${name} asks you to accept pizza in ballot ${ballot}. Check your latest promise.`,
    interrupted: (name: string) =>
      `You want tea, and have just started ballot 2. Now ${name}’s Accept for ballot 1 arrives.`,
    question: 'What does a correct acceptor answer?',
    choices: { accept: 'Accept', reject: 'Reject' },
    rule: 'An acceptor accepts any proposal unless it has promised a higher ballot. The value does not matter.',
    reasons: {
      accept: 'You have promised no higher ballot. You store the proposal, and notify every node.',
      reject: 'You promised ballot 1 earlier, but your promise for ballot 2 now rules it out.',
    },
  },
  propose: {
    question: 'What does a correct proposer do?',
    choices: { wait: 'Wait', pizza: 'Propose pizza', tea: 'Propose tea' },
    rule: 'With three of four promises, propose the reported value with the highest ballot. If there is none, propose your own.',
    minority: {
      rule: 'You have only two promises. A proposer needs a majority, three of four, before it proposes any value.',
      sentence: 'You want pizza. You have your own promise for ballot 1, and a second one arrives.',
      reason: 'Two of four is no majority. You need a third promise.',
    },
    free: {
      sentence: 'You want pizza. A third promise arrives, and none has reported a value.',
      reason:
        'A majority has accepted nothing, so no lower ballot has chosen a value. You may propose your own.',
    },
    bound: {
      sentence: 'You want tea. You have your own promise for ballot 2, and two more arrive.',
      reason:
        'A promise reports pizza, so you adopt it. Because every proposer does this, a chosen value is never replaced.',
    },
  },
  compare: {
    sentence:
      'Imagine another run. Three promises report pizza from ballot 1, tea from ballot 2, and nothing.',
    rule: 'Three promises are enough. The report with the highest ballot decides, not the earliest one.',
    reason:
      'Had pizza been chosen in ballot 1, ballot 2 would have carried it. So the highest ballot’s value is safe.',
  },
  learn: {
    sentence: 'You have accepted pizza in ballot 2. You receive only the Accepted messages shown here.',
    question: 'Do these acceptances prove that pizza is chosen?',
    choices: { yes: 'Yes', no: 'Not yet' },
    rule: 'A value is chosen when three of four acceptors accept it in the same ballot. Count yourself too.',
    reasons: {
      yes: 'With yours, three acceptances are for ballot 2. You have learned the value.',
      no: 'With yours, only two acceptances are for ballot 2. A value can be chosen before you learn it.',
    },
  },
});
