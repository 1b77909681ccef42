import { defineText } from '../../../ui/text/language.js';

export const text = defineText('pbftByHand', {
  round: {
    title: 'Run PBFT by hand',
    goal: 'PBFT’s four nodes are called replicas. One, the primary, proposes the order of the requests. Make a replica’s decisions while messages get lost.',
    question: 'When may a replica execute a request?',
    choices: {
      proposed: {
        label: 'Once the primary proposes it',
        reply: 'A Byzantine primary could propose another request to the others.',
      },
      prepared: {
        label: 'Once three replicas have accepted it',
        reply: 'If only one replica knows that, a view change can replace the request.',
      },
      commits: {
        label: 'Once three replicas say that three have accepted it',
        reply: 'That is what three COMMITs say.',
      },
    },
    goals: {},
    verdicts: {
      committed: {
        summary: 'Committed in three phases',
        explain: (): string =>
          'Only one replica was [prepared](prepared) for pizza, so the [view change](viewChange) missed it. Three COMMITs prove that three replicas are prepared, and every view change includes a correct one of them. So tea keeps number 1.',
      },
    },
  },
  roles: {
    primary: (view: number) => `primary, view ${view}`,
    backup: (view: number) => `backup, view ${view}`,
  },
  states: {
    proposed: 'sent PRE-PREPARE',
    accepted: 'sent PREPARE',
    prepared: 'prepared, sent COMMIT',
    executed: 'executed',
    earlier: 'accepted in view 0',
  },
  reported: (count: number) => `${count === 0 ? 'none' : count} prepared`,
  stories: {
    prepare: (request: string) => `The [backups](backup) decide whether to accept ${request} as number 1.`,
    commit: 'Each replica counts its PREPAREs.',
    execute: 'Each replica counts its COMMITs.',
  },
  propose: {
    story: (primary: string) =>
      `A client requests pizza. ${primary} is the [primary](primary), and decides first.`,
    sentence: 'You are the [primary](primary). A client requests pizza.',
    question: 'What does a correct primary do?',
    choices: { execute: 'Execute pizza', propose: 'Propose it as number 1' },
    rule: 'No replica executes a request until the replicas have agreed on its place in the order.',
    reason: 'Your PRE-PREPARE proposes pizza for sequence number 1. It also counts as your vote.',
  },
  prepare: {
    sentence: (primary: string, view: number, request: string) =>
      `${primary}, the primary of [view](view) ${view}, proposes ${request} as number 1.`,
    question: 'What does a correct backup do?',
    choices: { prepare: 'Send PREPARE', execute: 'Execute it', refuse: 'Refuse' },
    rule: 'In each view, a backup accepts the first proposal for a number. It cannot execute yet: the others may have received another.',
    reasons: {
      first:
        'Your PREPARE shows everyone what you received, in case the primary sent the others something else.',
      again:
        'You accepted pizza in view 0, but never executed it. In view 1, tea is the first proposal for number 1.',
    },
  },
  commit: {
    sentence: (count: number) =>
      `${['No PREPARE reaches you', 'One PREPARE arrives'][count] ?? `${count} PREPAREs arrive`}. Are you [prepared](prepared): do you know that three replicas have accepted?`,
    question: 'What does a correct replica do now?',
    choices: { wait: 'Wait', commit: 'Send COMMIT', execute: 'Execute it' },
    rule: 'With the PRE-PREPARE and two PREPAREs, counting its own, a replica is prepared and sends COMMIT. It does not execute yet.',
    reasons: {
      wait: 'You know of only two votes: the PRE-PREPARE and your own PREPARE. You need three to be prepared.',
      commit:
        'The PRE-PREPARE and two PREPAREs make you prepared. The others cannot know that until your COMMIT arrives.',
    },
  },
  viewChange: {
    story: 'The primary is partitioned, so the backups start a [view change](viewChange).',
    sentence: (primary: string) =>
      `Nothing more arrives from ${primary}. You time out, and start a [view change](viewChange).`,
    question: 'Which request do you report to the next primary?',
    choices: { pizza: 'Report pizza', nothing: 'Report none' },
    rule: 'A VIEW-CHANGE reports only prepared requests, with their three signed votes as proof.',
    reason: 'You accepted pizza, but were never prepared. You cannot know whether the primary was.',
  },
  newView: {
    story: (next: string, former: string) =>
      `${next} starts view 1 from three VIEW-CHANGEs. ${former} is partitioned, and reports nothing.`,
    sentence: 'You are the new primary. With yours, you have three VIEW-CHANGEs. A client requests tea.',
    question: 'Is number 1 free for tea?',
    choices: { tea: 'Propose tea', pizza: 'Pizza must keep it', wait: 'Wait for the fourth' },
    rule: 'A request keeps its number only if a VIEW-CHANGE reports it as prepared. Three must suffice: the fourth may never come.',
    reason:
      'None of the three was prepared, so number 1 is free. You cannot know what the old primary has seen.',
  },
  execute: {
    sentence: (count: number) =>
      `You are prepared. ${['No COMMIT reaches you', 'One COMMIT arrives'][count] ?? `${count} COMMITs arrive`} from the others.`,
    question: 'May you execute the request?',
    choices: { execute: 'Execute it', wait: 'Wait' },
    rule: 'A replica executes once it has three matching COMMITs, counting its own.',
    reasons: {
      wait: 'You need three COMMITs, counting yours. If fewer replicas are prepared, a view change could miss the request.',
      execute:
        'With yours, three COMMITs prove that three replicas are prepared. No view change can miss this request.',
    },
  },
  explain: {
    sentence: (name: string) =>
      `All COMMITs have arrived: number 1 is tea. But in view 0, ${name} alone was prepared for pizza.`,
    question: (name: string) =>
      `Without a commit phase, ${name} would have executed pizza then. What would the others execute as number 1?`,
    choices: { agree: 'Pizza too', disagree: 'Tea', stuck: 'Nothing' },
    rule: 'The others would have received the same messages as before, and none of them was prepared for pizza.',
    reason: (name: string) =>
      `${name} would disagree with them for good. So a replica waits for three COMMITs: then every view change keeps the request.`,
  },
});
