import type { NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';
import type { SecretFacts } from './facts.js';

export type ViewChangeFacts = NamedFacts<'primary' | 'oldPrimary', 'view'>;

const secretGoals = {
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
    `${byzantine.join(' and ')} had the [Byzantine](byzantine) role, but no message of theirs arrived. That looks like a crash, and does not test [agreement](agreement). To attack, choose pizza or tea for each recipient in every phase.`,
};

const conclusion: string =
  'If one replica is Byzantine, the overlap of two [quorums](quorum) includes a correct one, which never votes for both requests. Two Byzantine replicas fill the overlap by themselves. This is quorum intersection. To tolerate f Byzantine replicas, quorums must share f + 1, which takes 3f + 1 replicas: seven for f = 2.';

const abandoned = {
  summary: 'The attempt was abandoned',
  explain: (): string => 'The roles were revealed too early. Try again with new roles.',
};

const unknown = {
  summary: 'The outcome is unknown',
  explain: (): string =>
    'Some of the replicas’ records are missing, so there is no verdict. Try again with new roles.',
};

export const text = defineText('breakPbftLab', {
  title: 'Break PBFT',
  summary: 'Secretly play a Byzantine replica, and find out how many it takes to violate agreement.',
  conclusion,
  secret: {
    primary: 'primary',
    backup: 'backup',
    briefing: (count: number, primary: string) =>
      `Pizza or tea? ${count === 1 ? 'One replica is' : `${primary} and one backup are`} [Byzantine](byzantine), and may send each replica a different request.`,
    hideScreen: 'Hide your screen until the reveal. Every role takes the same taps.',
    soloRole: 'You play the Byzantine side. The correct replicas answer by themselves.',
    showRole: 'Show my role',
    correct: (role: string) => `You are a correct ${role}. Send each replica what the protocol requires.`,
    byzantine: (role: string) => `You are a Byzantine ${role}. Make two replicas execute different requests.`,
    colluding: (role: string, partner: string, first: string, second: string) =>
      `You are a Byzantine ${role}. With ${partner}, make ${first} execute pizza, and ${second} tea.`,
    first: (request: string) => `You received ${request} first.`,
    spectator: 'Until the reveal, each replica’s messages appear only on its own screen.',
    client: 'You are a client this time. After the three phases, you question the replicas and accuse one.',
    from: 'from',
    inbox: 'received by you (★ is the primary)',
    question: (phase: string) => `Which ${phase} do you send?`,
    right: (request: string) => `As you chose, your node sends ${request} to the others.`,
    corrected: (request: string) => `That would break the protocol, so your node sends ${request} instead.`,
    asChosen: 'Your node sends each replica exactly what you chose.',
    guessProposal: 'Guess: what will each backup receive?',
    guessVote: 'Guess: what will each backup vote for?',
    guessed: 'Nothing is sent. Compare your guess with the PREPAREs when they arrive.',
    sent: (phase: string, list: string) => `Your ${phase}s: ${list}`,
    phases: {
      PrePrepare: (primary: string) =>
        `Phase 1 of 3: ${primary}, the [primary](primary), proposes a request to each backup.`,
      Prepare: (primary: string) =>
        `Phase 2 of 3: the [backups](backup) say what ${primary} proposed to them.`,
      Commit: (): string =>
        'Phase 3 of 3: each replica says for which request it is [prepared](prepared), if any.',
    },
    rules: {
      PrePrepare:
        'Only the primary sends a PRE-PREPARE. A correct one proposes its first request to everyone.',
      Prepare: 'Only backups send a PREPARE. A correct one repeats the PRE-PREPARE that it received, if any.',
      Commit:
        'A correct replica sends a COMMIT only if two PREPAREs match its PRE-PREPARE, counting its own.',
    },
    discuss:
      'Take turns to say what each replica sent you. A Byzantine player may lie. There is no time limit.',
    nowYouAre: (name: string) => `Now you are ${name}, a correct replica. What do these messages prove?`,
    executed: (request: string) => `Your node executed ${request}.`,
    listen: 'Listen to what the others claim.',
    clue: 'A correct replica sends everyone the same. A missing message proves nothing, because it may be late.',
    who: 'Who is Byzantine?',
    whoColludes: (primary: string) => `Who colludes with ${primary}?`,
    accuse: 'The roles are revealed once everyone has answered.',
    soloAccuse: (name: string) => `Whom could ${name} accuse, from these messages alone?`,
    noProof:
      'One replica’s messages often fit several suspects. PBFT therefore counts votes, and never needs to know who is Byzantine.',
    cannotKnow: 'Cannot tell',
  },
  reveal: {
    awaited: (names: string) =>
      `The verdict needs the records of ${names}. Unlock the phone, or reopen the tab.`,
    incomplete: 'Some messages or records have not arrived, so the outcome is not certain.',
    giveUp: 'End without a verdict',
    right: (name: string) => `You rightly accused ${name}.`,
    wrong: (name: string) => `You wrongly accused ${name}.`,
    next: (names: string) => `Not yet Byzantine: ${names}.`,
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
  viewChange: {
    title: 'Replace the primary',
    goal: 'Get the backups to replace their primary.',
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
      replace: ({ oldPrimary }: ViewChangeFacts) => ({
        body: `Replace ${oldPrimary} as the [primary](primary), and commit a command in the new [view](view).`,
        hint: `Crash ${oldPrimary}, and then submit a command at a backup. A view change needs all three backups.`,
      }),
    },
    remarks: {
      idle: ({ oldPrimary }: ViewChangeFacts) =>
        `${oldPrimary} is down, but a backup’s timer runs only while a request is pending.`,
    },
    verdicts: {
      replaced: {
        summary: 'A view change replaced the primary',
        explain: ({ primary, view }: ViewChangeFacts) =>
          `A request was not executed in time, so the backups started a [view change](viewChange). Replicas take turns, which made ${primary} the primary of view ${view}.`,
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
    goals: secretGoals,
    verdicts: {
      held: {
        summary: 'Agreement held',
        explain: ({ byzantine }: SecretFacts) =>
          `${byzantine.join()} was [Byzantine](byzantine), but no two correct replicas executed different requests. Even with [equivocation](equivocation), at most one request gets three votes.`,
      },
      violated,
      silent,
      abandoned,
      unknown,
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
    goals: secretGoals,
    verdicts: {
      violated,
      held: {
        summary: 'Agreement held this time',
        explain: ({ byzantine }: SecretFacts) =>
          `${byzantine.join(' and ')} [colluded](collusion), but did not complete two quorums. Next time, both colluders must send pizza to one correct replica and tea to the other, in every phase.`,
      },
      silent,
      abandoned,
      unknown,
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
