import { getOwn } from '@quorate/shared/core';
import { defineText } from '../../ui/text/language.js';
import { summarizeNames } from '../../ui/text/names.en.js';
import { formatNumber, pluralize } from '../../ui/text/sentence.js';

/**
 * The outcome of a classroom poll, which is used to explain the correct answer. Names and commands are
 * already marked up with `markUpNodeName`.
 */
export type PollOutcome = {
  /** The correct choice: the key of a predefined answer, a node ID or a command. */
  readonly choice: string;
  readonly text: string;
  /** For a poll about an election, the protocol's explanation of why the correct choice won. */
  readonly winnerWhy: string;
  /**
   * For a poll about an election, a node that lost because its log lacked a command. `word` is that command.
   * Null if no node lost for that reason.
   */
  readonly lacking: { readonly node: string; readonly word: string } | null;
};

/**
 * The text of one kind of built-in classroom poll. Its functions receive the node names and commands that the
 * question mentions, already formatted for display.
 */
export type PollTopicText = {
  readonly before: (about: readonly string[]) => string;
  readonly ask: (about: readonly string[]) => string;
  readonly choices: { readonly [choice: string]: string };
  /** Explains the outcome once the answer is revealed. */
  readonly why: (outcome: PollOutcome) => string;
};

/** Explains why a node became the leader, or why no node did. */
function explainLeader({ choice, lacking, winnerWhy }: PollOutcome): string {
  if (choice === 'nobody') return 'Too few nodes are up to form a quorum.';
  if (lacking !== null) return `${lacking.node}’s log was behind: it lacked ${lacking.word}.`;
  return winnerWhy;
}

/** Text for polls, which ask the class to predict what the cluster will do. */
export const pollsText = defineText('polls', {
  topics: {
    'warm-up': {
      before: () => 'While we wait:',
      ask: () => 'Which word is on the projector?',
      choices: {},
      why: () => '',
    },
    'next-leader': {
      before: ([node]) => `The leader, ${node}, has crashed.`,
      ask: () => 'Who is the next leader?',
      choices: { nobody: 'no leader' },
      why: explainLeader,
    },
    'who-is-byzantine': {
      before: ([node, one, other]) =>
        `${one} and ${other} claim that ${node} sent them conflicting messages.`,
      ask: () => 'Who is Byzantine?',
      choices: { 'one-of-them': 'one of the accusers', 'cannot-know': 'impossible to tell' },
      why: ({ choice, text }) =>
        choice === 'cannot-know'
          ? 'Without signed evidence, either side could be lying.'
          : `${text} signed both messages.`,
    },
    'which-entry-commits': {
      before: () => 'Two nodes act as leader, and each has an uncommitted command.',
      ask: () => 'Which command commits first?',
      choices: {},
      why: () => 'Its leader replicated it to a quorum.',
    },
    'stale-read': {
      before: ([node, path, newer]) =>
        `The others changed ${path} to ${newer}. ${node} is partitioned, with a slow clock and a lease for local reads.`,
      ask: ([node]) => `What does ${node} read?`,
      choices: { 'no-answer': 'no reply' },
      why: ({ choice }) =>
        choice === 'no-answer'
          ? 'Its lease had expired, and it could not reach a quorum.'
          : 'By the old leader’s slow clock, its lease had not expired.',
    },
    'is-overwritten': {
      before: ([node, word]) =>
        `${word} is in ${node}’s log. The other partition continued without it. Now the network heals.`,
      ask: ([node, word]) => `What happens to ${word} in ${node}’s log?`,
      choices: { stays: 'it stays', overwritten: 'it is overwritten', both: 'both stay' },
      why: () => 'That entry was uncommitted, so the new leader overwrote it.',
    },
    'retry-outcome': {
      before: ([, word]) => `${word} was overwritten.`,
      ask: ([, word]) => `Is ${word} lost?`,
      choices: {
        lost: 'yes',
        behind: 'no, it gets a later index',
        'original-index': 'no, it gets its old index',
      },
      why: ({ choice }) =>
        choice === 'lost'
          ? 'No retry by its client was committed.'
          : 'The client got no reply, so it retried.',
    },
    'when-committed': {
      before: ([, word]) => `${word} is in the log, but too few nodes are up.`,
      ask: () => 'When does it commit?',
      choices: { now: 'immediately', 'after-restart': 'when a node restarts', never: 'never' },
      why: ({ choice }) =>
        getOwn(
          {
            now: 'The running nodes formed a quorum.',
            'after-restart': 'A quorum is up again.',
            never: 'A quorum is up again, but it has not committed that entry.',
          },
          choice,
        ) ?? '',
    },
    'state-after-restart': {
      before: ([node]) => `${node} crashed and has missed some entries since.`,
      ask: ([node]) => `What is in ${node}’s log right after it restarts?`,
      choices: { nothing: 'nothing', 'until-crash': 'entries up to the crash', everything: 'everything' },
      why: () => 'Those entries were on its disk. It gets the rest from the other nodes.',
    },
    'will-deliver': {
      before: ([by, text]) => `${by} broadcast ${text} and crashed before it reached every node.`,
      ask: ([, text, node]) => `Will ${node} ever deliver ${text}?`,
      choices: { yes: 'yes', no: 'no', 'if-restarted': 'if the sender restarts' },
      why: ({ choice }) =>
        getOwn(
          {
            yes: 'The nodes that had delivered it relayed it.',
            no: 'No other node relays it, and the sender lost it in the crash.',
            'if-restarted': 'It was still on the sender’s disk.',
          },
          choice,
        ) ?? '',
    },
  } as { readonly [topic: string]: PollTopicText },
  askClass: (question: string) => `Poll: ${question}`,
  ownQuestion: 'Your question',
  ownChoice: (letter: string) => `Option ${letter}`,
  ownMore: 'Add option',
  ownMissing: 'Enter a question and at least two options.',
  startPoll: 'Start poll',
  answered: (answered: number, asked: number) =>
    `${formatNumber(answered)} of ${formatNumber(asked)} answered`,
  haveAnswered: 'answered',
  lacks: (word: string) => `lacks “${word}”`,
  crashed: 'crashed',
  you: (name: string) => `${name} (you)`,
  stillSending:
    'Your answer has not arrived yet. Keep this tab open; it will be sent when the connection is back.',
  canChange: 'You can change your answer until the poll closes. It is not graded.',
  discussNow: 'Convince your neighbour. You can still change your answer.',
  discuss: 'Discuss',
  discussTitle: 'Records the first answers, then lets students change theirs.',
  resumeAndReveal: 'Resume and reveal',
  asleep: (names: readonly string[]) =>
    `${pluralize(names.length, 'Tab')} asleep: ${summarizeNames(names)}. Wait, or resume anyway.`,
  close: 'Close',
  done: 'Done',
  discardPoll: 'Discard poll…',
  discardWarning: (owner: string) =>
    `The class will not see the result. The answers so far can be saved only in ${owner}’s browser.`,
  confirmDiscard: 'Discard for everyone',
  showAnswers: 'Show answers',
  hideAnswers: 'Hide answers',
  watchProjector: 'Watch the projector.',
  yourAnswer: (choice: string) => `Your answer: ${choice}`,
  notAnswered: 'You did not answer, but watch what happens.',
  isRight: 'Correct.',
  isWrong: 'Not this time.',
  answer: 'Correct answer',
  yours: 'Your answer',
  noneIsRight: 'There is no right or wrong answer. Discuss it.',
  isVoid: 'The situation changed in the meantime, so this poll doesn’t count.',
  correctCount: (last: number, of: number) =>
    `${formatNumber(last)} of ${formatNumber(of)} answered correctly.`,
  correctBeforeDiscussion: (first: number) => `Before the discussion: ${formatNumber(first)}.`,
  back: 'Back to my node',
  newPoll: 'New poll…',
  saveResults: 'Save poll results',
  saveResultsTitle: 'Saves the number of answers for each choice as CSV, without names.',
  notStored:
    'This browser can’t store the poll results. Save them from the ⋯ menu before you reload or close this page.',
  anonymousNode: (number: number) => `Node ${number}`,
});
