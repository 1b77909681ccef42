import { and } from './names.en.js';
import { num } from './sentence.js';

/** What came true. Names and words are marked already. */
export type Came = {
  /** As it stands among the choices: the name of an answer, or a node's id, or a word. */
  readonly choice: string;
  readonly text: string;
  /** The protocol's table of words. */
  readonly words: string;
  /** Whoever might have come in its place, and lacked a word that it had; null for nobody. */
  readonly lacking: { readonly node: string; readonly word: string } | null;
};

/** How a topic is put to the class. `about`: names and words, marked already. */
export type TopicWords = {
  readonly before: (about: readonly string[]) => string;
  readonly ask: (about: readonly string[]) => string;
  /** What can be seen that helps, by the protocol's table of words. */
  readonly hint?: (words: string) => string;
  readonly choices: { readonly [choice: string]: string };
  /** Why it came so. */
  readonly why: (came: Came) => string;
};

const patient: ReadonlySet<string> = new Set(['raft', 'multi-paxos']);

/** Why that one leads. */
function whyLeads({ choice, text, words, lacking }: Came): string {
  if (choice === 'nobody') return 'Too few are up to agree on anybody.';
  if (words === 'pbft') return `It was ${text}’s turn.`;
  if (words === 'multi-paxos') return `A majority promised to follow ${text}.`;
  if (lacking !== null) return `${lacking.node} lacked ${lacking.word}.`;
  return words === 'zab' ? `Nobody knew more than ${text}.` : `A majority voted for ${text}.`;
}

/** Questions to the class, in English. */
export const questionsEn = {
  topics: {
    'warm-up': {
      before: () => 'While we wait:',
      ask: () => 'Which word is on the wall?',
      choices: {},
      why: () => '',
    },
    'who-leads': {
      before: ([node]) => `The leader, ${node}, has crashed.`,
      ask: () => 'Who leads next?',
      hint: (words) => (patient.has(words) ? 'Whose dark ring runs out first asks first to lead.' : ''),
      choices: { nobody: 'nobody' },
      why: whyLeads,
    },
    'who-wins': {
      before: () => 'More than one asks for your votes in this term.',
      ask: () => 'Who wins?',
      choices: { nobody: 'nobody this time' },
      why: ({ choice, text }) =>
        choice === 'nobody' ? 'No candidate won a majority in that term.' : `A majority voted for ${text}.`,
    },
    'who-lies': {
      before: ([node, one, other]) => `${one} and ${other} say that ${node} told them different things.`,
      ask: () => 'Who lies?',
      choices: { 'one-of-them': 'one of those two', 'nobody-knows': 'nobody can know' },
      why: ({ choice, text }) =>
        choice === 'nobody-knows'
          ? 'There is no proof: it is word against word.'
          : `${text} has signed both.`,
    },
    'same-for-all': {
      before: ([count]) => `${count} of them conspire in secret. Two more words are said.`,
      ask: () => 'Will the honest ones have the same?',
      choices: { yes: 'yes', no: 'no', neither: 'they get neither' },
      why: ({ choice }) =>
        choice === 'no'
          ? 'With the liars, each half had enough to agree.'
          : 'The colluders did not get conflicting requests committed.',
    },
    'is-next-decided': {
      before: () => 'One has fallen silent in secret.',
      ask: () => 'Is the next word decided?',
      choices: { yes: 'yes', 'new-leader': 'yes, after a new leader', no: 'no' },
      why: ({ choice }) =>
        choice === 'yes'
          ? 'The others were enough.'
          : choice === 'no'
            ? 'Too few are left to agree.'
            : 'The silent one led, and the others lost patience.',
    },
    'whose-word': {
      before: () => 'Two believe to lead, and each has a word.',
      ask: () => 'Which word is decided first?',
      choices: {},
      why: () => 'A majority had written it.',
    },
    'what-is-read': {
      before: ([node, path, newer]) =>
        `The others changed ${path} to ${newer}. ${node} is cut off, with a slow clock and a lease to answer alone.`,
      ask: ([node]) => `What does ${node} read?`,
      choices: { 'no-answer': 'no answer' },
      why: ({ choice }) =>
        choice === 'no-answer'
          ? 'Its lease had ended, and it reached nobody to ask.'
          : 'By its slow clock the lease still lasts, so it asked nobody.',
    },
    'is-struck': {
      before: ([node, word]) =>
        `${node} has written down ${word}. The others went on without it. Next, all are connected again.`,
      ask: ([node, word]) => `What happens to ${word} at ${node}?`,
      choices: { stays: 'it stays', struck: 'it is struck out', both: 'both stay' },
      why: () => 'That entry was uncommitted, so the new leader overwrote it.',
    },
    'is-lost': {
      before: ([, word]) => `${word} was struck out.`,
      ask: ([, word]) => `Is ${word} lost?`,
      choices: { lost: 'yes', behind: 'no, it comes later', 'old-place': 'no, it takes its old place' },
      why: ({ choice }) =>
        choice === 'lost'
          ? 'No retry by its client was committed.'
          : 'The client got no reply, so it retried.',
    },
    'when-decided': {
      before: ([, word]) => `${word} is written, and too few are up.`,
      ask: () => 'When is it decided?',
      choices: { now: 'at once', 'when-back': 'when somebody comes back', never: 'never' },
      why: ({ choice }) =>
        ({
          now: 'Those who were up were enough.',
          'when-back': 'Now enough are up.',
          never: 'A quorum is up again, but it has not committed that entry.',
        })[choice] ?? '',
    },
    'what-is-left': {
      before: ([node]) => `${node} has crashed, and has missed something since.`,
      ask: ([node]) => `${node} comes back. What is in the log there at once?`,
      choices: { nothing: 'nothing', 'until-then': 'all up to the crash', everything: 'everything' },
      why: () => 'It was on disk. The rest comes from the others.',
    },
    'which-value': {
      before: ([value, node, wishing, wanted]) =>
        `${node} has accepted ${value}. Now ${wishing} wants ${wanted}.`,
      ask: () => 'What is chosen?',
      hint: () => 'Just as many are up as it takes.',
      choices: { nothing: 'nothing' },
      why: ({ choice, text }) =>
        choice === 'nothing'
          ? 'Too few were up.'
          : `All who are up had to be asked. Whoever hears of ${text} has to go on with it.`,
    },
    'will-hear': {
      before: ([by, text]) => `${by} said ${text}, and crashed before all had it.`,
      ask: ([, text, node]) => `Will ${node} ever hear ${text}?`,
      choices: { yes: 'yes', no: 'no', 'if-back': 'if the sender returns' },
      why: ({ choice }) =>
        ({
          yes: 'Those who had it passed it on.',
          no: 'Nobody else passes it on, and the sender has forgotten it.',
          'if-back': 'It was still on the sender’s disk.',
        })[choice] ?? '',
    },
  } as { readonly [topic: string]: TopicWords },
  askClass: (question: string) => `Ask the class: ${question}`,
  ownQuestion: 'Your question',
  ownChoice: (letter: string) => `Answer ${letter}`,
  ownMore: 'One more answer',
  ownMissing: 'Write a question and at least two answers.',
  put: 'Ask the class',
  answered: (answered: number, asked: number) => `${num(answered)} of ${num(asked)} have answered`,
  haveAnswered: 'have answered',
  lacks: (word: string) => `lacks “${word}”`,
  crashed: 'crashed',
  you: (name: string) => `${name} (you)`,
  stillSending:
    'Your answer has not arrived yet. Keep this tab open; it will be sent when the connection is back.',
  canChange: 'You can change it until the question closes. No points: say what you think.',
  talkNow: 'Convince your neighbour. You can still change your answer.',
  talk: 'Let them talk',
  talkTitle: 'Keeps the first answers. Everybody may change theirs.',
  goOn: 'Go on, and see',
  asleep: (names: readonly string[]) =>
    names.length === 1
      ? `${and(names)}’s tab sleeps. Wait, or go on without it.`
      : `The tabs of ${and(names)} sleep. Wait, or go on without them.`,
  close: 'Close',
  over: 'Done',
  takeAway: 'Close the question',
  showAnswers: 'Show the answers',
  hideAnswers: 'Hide the answers',
  lookUp: 'Look up.',
  youSaid: (choice: string) => `You say: ${choice}`,
  youSaidNothing: 'You have not answered. Look all the same.',
  isRight: 'You were right.',
  isWrong: 'It turned out differently.',
  answer: 'The answer',
  yours: 'You said',
  noneIsRight: 'Nobody’s answer is right or wrong. Talk about it.',
  isVoid: 'Something else has happened meanwhile: this question doesn’t count.',
  told: (last: number, of: number) => `${num(last)} of ${num(of)} answers were right.`,
  toldFirst: (first: number) => `Before you talked: ${num(first)}.`,
  back: 'Back to my node',
};
