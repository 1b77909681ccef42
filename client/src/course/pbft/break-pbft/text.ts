import type { NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';
import type { SecretFacts } from './facts.js';

export type CommitFacts = NamedFacts<'primary' | 'pizza'>;
export type ViewChangeFacts = NamedFacts<'primary' | 'oldPrimary' | 'pizza', 'view'>;

const secretSteps = {
  briefing: () => ({
    body: 'This is a new cluster, and the roles have been dealt.',
    continueLabel: 'I am ready',
  }),
  prePrepare: ({ primary }: SecretFacts) => ({
    body: `Clients have requested pizza and tea. The [primary](primary), ${primary}, proposes which comes first.`,
  }),
  prepare: () => ({ body: 'Each correct [backup](backup) repeats the proposal in a PREPARE.' }),
  commit: () => ({ body: 'A correct replica sends a COMMIT only if it is [prepared](prepared).' }),
  accuse: () => ({ body: 'All messages have been sent. What do they prove?' }),
  reveal: () => ({ body: 'Collecting every replica’s messages…' }),
};

const violated = {
  summary: 'Agreement violated',
  explain: ({ byzantine }: SecretFacts) =>
    `${byzantine.join(' and ')} voted for both requests. Each correct replica saw a [quorum](quorum) of three, so they executed different requests at one [sequence number](sequenceNumber). That violates [agreement](agreement).`,
};

const silent = {
  summary: 'No attack was sent',
  explain: ({ byzantine }: SecretFacts) =>
    `${byzantine.join(' and ')} had the [Byzantine](byzantine) role, but sent nothing. That looks like a crash, and does not test [agreement](agreement). To attack, choose pizza or tea for each recipient in every phase.`,
};

const conclusion: string =
  'If one replica is Byzantine, the overlap of two [quorums](quorum) includes a correct one, which never votes for both requests. Two Byzantine replicas fill the overlap by themselves. This is quorum intersection. To tolerate f Byzantine replicas, quorums must share f + 1, which takes 3f + 1 replicas: seven for f = 2.';

const abandoned = {
  summary: 'The attempt was abandoned',
  explain: (): string =>
    'A Byzantine player left, or the roles were revealed too early. Try again with new roles.',
};

export const text = defineText('breakPbftLab', {
  title: 'Break PBFT',
  summary: 'Secretly play a Byzantine replica, and find out how many it takes to violate agreement.',
  conclusion,
  briefing: {
    role: 'Your role',
    hideScreen: 'Hide your screen, then open your role',
    byzantine:
      'A Byzantine replica tries to make two correct replicas execute different requests. In each phase, it chooses pizza, tea or nothing for each recipient.',
    correct:
      'A correct replica votes by itself. Predict its votes from the messages that it receives, and try to tell who is Byzantine.',
    clock:
      'The clock starts when everyone is ready. A phase lasts 20 to 30 seconds, and a message that is not chosen in time is not sent.',
  },
  play: {
    sentIn: (phase: string, seconds: number) => `${phase}s are sent in ${seconds} s`,
    revealIn: (seconds: number) => `The roles are revealed in ${seconds} s`,
    among: (count: number, names: string) =>
      `${count === 1 ? 'One of these is' : 'Two of these are'} Byzantine: ${names}`,
    spectator: 'Until the reveal, each replica’s messages appear only on its own screen.',
    client:
      'You are a client in this round, so you receive no votes. Team up with one replica, and keep its role secret.',
    byzantinePrimary: 'You are the Byzantine primary',
    byzantineBackup: 'You are a Byzantine backup',
    correctPrimary: 'You are the correct primary',
    correctBackup: 'You are a correct backup',
    nowYouAre: (name: string) => `Now you are ${name}, a correct replica`,
    aim: 'Try to make two replicas execute different requests.',
    collude: (partner: string, first: string, second: string) =>
      `You collude with ${partner}. Your shared goal: ${first} executes pizza, and ${second} executes tea.`,
    showHint: 'Show a hint',
    hint: (first: string, second: string) =>
      `Each needs three votes, including their own. In every phase, both of you send pizza to ${first} and tea to ${second}.`,
    idle: 'You send nothing in this phase.',
    ownMessagesOnly: 'Your node follows the protocol, and you see only the messages that it receives.',
    predictVote: (phase: string) => `Predict: what ${phase} will your node send?`,
    ownVote: (phase: string, predicted: string, sent: string) =>
      `${phase}: you predicted ${predicted}, and your node sent ${sent}.`,
    who: 'Can you tell who is Byzantine?',
    whoColludes: (primary: string) => `Can you tell who colludes with ${primary}?`,
    cannotKnow: 'Not from these messages',
  },
  deduction: {
    right: 'Your answer was right.',
    lucky: 'You guessed well, but had no proof.',
    wrong: 'Your answer was wrong.',
    certain: (observer: string, names: readonly string[]) =>
      `${observer} could tell who was Byzantine: the messages in ${observer}’s column are possible only if ${names.join()} is Byzantine.`,
    ambiguous: (observer: string, names: readonly string[]) =>
      `${observer} could not know who was Byzantine: from the messages in ${observer}’s column, it could be ${names.join(' or ')}.`,
    missing: 'A missing message proves nothing, because it may just be late.',
  },
  figure: {
    quorums: 'Two quorums',
    quorumFor: (request: string) => `Quorum for ${request}`,
    without: (name: string) => `Without ${name}`,
    votes: (count: number) => `${count >= 3 ? '✓' : '✗'} ${count} of 3 votes`,
    inBoth: (count: number) => `In both: ${count}`,
    leaveOut: (request: string) => `Leave out of the quorum for ${request}:`,
    bestAttack: (count: number): string => (count === 1 ? 'Best attack alone' : 'Best attack together'),
    votesTwice: 'Votes for both',
    suppose: (count: number): string => (count === 1 ? 'If one is Byzantine' : 'If two are Byzantine'),
  },
  commit: {
    title: 'Commit a command',
    goal: 'Commit a command on four correct replicas.',
    question: 'How many matching COMMITs does a replica need before it executes a command?',
    choices: {
      one: {
        label: 'One, from the primary',
        reply: 'The primary could be Byzantine, so no replica relies on it alone.',
      },
      three: {
        label: 'Three of the four',
        reply: 'That is a quorum: 2f + 1 of 3f + 1 replicas, with f = 1.',
      },
      four: { label: 'All four', reply: 'Then one silent replica could stop the cluster.' },
    },
    goals: {
      submit: ({ pizza }: CommitFacts) => ({
        body: `Watch what the [primary](primary) and the three [backups](backup) send to commit ${pizza}.`,
        turns: {
          submit: `One of you submits ${pizza}. Watch what the [primary](primary) and the [backups](backup) send.`,
        },
        hint: 'Anyone can press Submit. If a tab is closed, reopen it.',
      }),
    },
    verdicts: {
      committed: {
        summary: 'Committed in three phases',
        explain: (): string =>
          'The primary proposed the command in a PRE-PREPARE. With two matching PREPAREs, a replica was [prepared](prepared) and sent a COMMIT. With a [quorum](quorum) of three COMMITs, it executed the command. Its own votes count too.',
      },
    },
  },
  viewChange: {
    title: 'Replace the primary',
    goal: 'Close the primary’s tab, and commit a command without it.',
    question: 'When do the backups replace a primary that has crashed?',
    choices: {
      heartbeat: {
        label: 'When its heartbeats stop',
        reply:
          'Raft does that. PBFT’s periodic status messages only help replicas catch up, because a Byzantine primary could send them and do nothing else.',
      },
      request: {
        label: 'When a request has waited too long',
        reply: 'A backup’s timer runs only while a request is pending.',
      },
      never: {
        label: 'Never: they wait for it',
        reply: 'Three replicas are a quorum, so they can continue.',
      },
    },
    goals: {
      close: ({ oldPrimary }: ViewChangeFacts) => ({
        body: `${oldPrimary} is the [primary](primary) of [view](view) 0, and has to crash first.`,
        turns: { crash: 'You are the [primary](primary). Close your tab until the others see the result.' },
      }),
      submit: ({ pizza }: ViewChangeFacts) => ({
        body: 'The primary is down. The backups’ timers run only while a request is pending.',
        turns: { submit: `The primary is down. Submit ${pizza}, and watch the backups’ timers.` },
        hint: 'A view change needs all three backups.',
      }),
    },
    verdicts: {
      replaced: {
        summary: 'A view change replaced the primary',
        explain: ({ primary, oldPrimary, view }: ViewChangeFacts) =>
          `The request was not executed in time, so the backups started a [view change](viewChange). Replicas take turns, which made ${primary} the primary of view ${view}. ${oldPrimary} is needed again in the next round.`,
      },
      returned: {
        summary: 'The primary came back in time',
        explain: ({ oldPrimary }: ViewChangeFacts) =>
          `${oldPrimary} returned and ordered the request before the backups timed out. Keep the primary’s tab closed until the command commits.`,
      },
    },
  },
  oneByzantine: {
    title: 'One Byzantine replica',
    goal: 'One replica is secretly Byzantine and tries to violate agreement. Keep your screen to yourself.',
    question: 'Can one Byzantine replica of four make two correct replicas execute different requests?',
    choices: {
      always: {
        label: 'Yes, in any role',
        reply: 'Correct backups vote only for what the primary proposed to them.',
      },
      primary: {
        label: 'Only as the primary',
        reply: 'A primary can propose two requests, but at most one gets a quorum.',
      },
      never: {
        label: 'No, whatever it sends',
        reply: 'At worst, it delays a request until the next view change.',
      },
    },
    goals: secretSteps,
    verdicts: {
      held: {
        summary: 'Agreement held',
        explain: ({ byzantine }: SecretFacts) =>
          `${byzantine.join()} was [Byzantine](byzantine), but no two correct replicas executed different requests. One replica can send conflicting votes, which is [equivocation](equivocation), but at most one request can get three. Executing nothing is safe, because it contradicts no other replica.`,
      },
      violated,
      silent,
      abandoned,
    },
  },
  collusion: {
    title: 'Two replicas collude',
    goal: 'The primary and a secret partner try to violate agreement.',
    question: 'What is the worst that two Byzantine replicas of four can do?',
    choices: {
      stall: {
        label: 'Stop the cluster',
        reply: 'They can do worse: with one correct replica, they form a quorum.',
      },
      violate: {
        label: 'Make correct replicas disagree',
        reply: 'They can form a separate quorum with each correct replica.',
      },
      forge: {
        label: 'Forge a client’s request',
        reply: 'Clients sign their requests, so no number of replicas can forge one.',
      },
    },
    goals: secretSteps,
    verdicts: {
      violated,
      held: {
        summary: 'Agreement held this time',
        explain: ({ byzantine }: SecretFacts) =>
          `${byzantine.join(' and ')} [colluded](collusion), but did not complete two quorums. Look in the table for the votes that were missing. The next colluders can ask for a hint, and all four tabs must stay open.`,
      },
      silent,
      abandoned,
    },
  },
  quorums: {
    title: 'Count the quorums',
    goal: 'Explain why two Byzantine replicas can violate agreement, and one cannot.',
    question: 'Two quorums each contain three of the four replicas. At least how many are in both?',
    choices: {
      none: { label: 'None', reply: 'Two separate quorums would need six replicas.' },
      one: { label: 'One', reply: 'That would need five replicas: 3 + 3 − 1.' },
      two: { label: 'Two', reply: '3 + 3 − 4 = 2, which is f + 1.' },
    },
    goals: {
      choose: () => ({
        body: 'Pizza and tea each need a [quorum](quorum) of three. Anyone in both votes twice. How small can you make the overlap?',
        continueLabel: 'It cannot get smaller',
      }),
      explain: () => ({
        body: 'Count the votes in both attacks, and explain the difference to each other.',
        question: 'Why can’t one Byzantine replica violate agreement?',
        choices: {
          caught: {
            label: 'The others detect and exclude it',
            reply: 'They often cannot know who it is, and agreement still holds.',
          },
          overlap: {
            label: 'A correct replica would have to vote twice',
            reply: 'Two quorums share two replicas, and only one of them is Byzantine.',
          },
          signed: {
            label: 'Signatures stop it from voting twice',
            reply: 'It can sign both votes. It only cannot sign for others.',
          },
        },
      }),
      generalise: () => ({
        body: 'Two Byzantine replicas may also stay silent, so a quorum cannot need their votes.',
        question: 'How many replicas does it take to tolerate two Byzantine ones?',
        choices: {
          five: { label: 'Five', reply: 'Two quorums of three share only 3 + 3 − 5 = 1 replica.' },
          six: {
            label: 'Six',
            reply: 'Two quorums of four share two replicas, and both could be Byzantine.',
          },
          seven: {
            label: 'Seven',
            reply: 'Two quorums of five share three replicas, so one of those is correct.',
          },
        },
      }),
    },
    verdicts: {
      explained: {
        summary: 'Two quorums share two replicas',
        explain: () => conclusion,
      },
    },
  },
});
