import type { SituationPresetId } from '@quorate/runtime/situation-text';
import { defineText } from '../../ui/text/language.js';
import { formatCount } from '../../ui/text/sentence.js';

/** Text for typing a situation, and for the controls of a run that has started from one. */
export const situationText = defineText('situationControls', {
  open: 'Start from a situation…',
  openHint: 'Type the nodes’ logs, as in an exam question.',
  edit: 'Edit the situation…',
  showAnswer: 'Show the answer',
  hideAnswer: 'Hide the answer',
  answerTitle: 'Answer',
  answerWithheld: 'The answer stays hidden until the poll is revealed.',
  timeOutOwn: 'Time out now',
  timeOut: (name: string) => `Time out ${name}`,
  timeOutHint: 'Makes this node a candidate, and resumes the cluster.',
  hasNoTimer: 'Only a follower or a candidate that is up can time out.',
  proposeVia: (name: string) => `Propose via ${name}`,
  editor: {
    title: 'Situation',
    field: 'The situation’s text',
    placeholder: 'Ada: 1 1\nJun: 1 2 2 2\nLea: 1 2 3',
    presets: 'Presets',
    presetNames: { 'figure-7': 'Figure 7', 'figure-8': 'Figure 8', paxos: 'Paxos', zab: 'ZAB' },
    presetQuestion: (_id: SituationPresetId, english: string) => english,
    own: 'My own',
    line: (line: number) => `Line ${line}:`,
    more: (count: number) => `And ${formatCount(count, 'more problem')}.`,
    empty: 'Type a situation first.',
    fixFirst: 'Correct the marked lines first.',
    noPicture: 'Type a line for each node: its name, a colon, and the term of each entry in its log.',
    stale: 'This picture shows the text before the mistake.',
    start: 'Start from here',
    eraseAndStart: 'Erase and start',
    copyLink: 'Copy a link',
    link: 'Link',
  },
  help: {
    title: 'What can I type?',
    forms: [
      { example: 'S1: 1 1 2:tea', meaning: 'A Raft node, and the term of each entry. A value is optional.' },
      { example: 'S2 (crashed, term 4, voted for S1): 1', meaning: 'A node’s faults, term and vote.' },
      { example: 'question: Who can win?', meaning: 'Shown above the cluster.' },
      { example: 'choices: S1 | S2 or S3', meaning: 'The answers to offer in a class’s poll.' },
      { example: 'partition: S1 S2 | S3', meaning: 'The sides cannot reach each other.' },
      {
        example: 'rules off: save the vote\nquorum: 2',
        meaning: 'Changed rules. Paxos also takes q1 and q2.',
      },
      { example: 'protocol: paxos\nAda: promised 5, accepted 3 tea', meaning: 'A Paxos acceptor’s ballots.' },
      { example: 'protocol: zab\nAda: 1.1 1.2 2.1', meaning: 'A ZAB history, as epoch.counter.' },
    ],
  },
  copy: {
    title: 'Copy as a situation',
    about: 'This text has the nodes’ durable state and faults. Timers and messages in flight are left out.',
    button: 'Copy',
    edit: 'Edit…',
    obstacles: {
      protocol: 'A situation cannot describe the nodes of this run.',
      'unknown-node':
        'This page does not know the state of every node yet. Try again when all have reported.',
      snapshot:
        'A node has replaced the start of its log with a snapshot, which a situation cannot describe.',
      'membership-change':
        'The nodes’ logs do not agree on the members. Try again when that change is complete.',
      'too-large': 'This run has too many nodes, entries or values for a situation.',
    },
    refused: 'A situation cannot start from this state:',
  },
  card: {
    title: 'Situation',
    options: 'Options for the situation',
    predict: { alone: 'Make a prediction.', together: 'Agree on a prediction.' },
    firstMoves: {
      timeout: 'Then time out a node.',
      proposal: 'Then propose a value.',
      resume: 'Then press Resume.',
    },
    watch: 'Watch the election.',
    compare: 'Was your prediction right?',
    submit: 'Now submit a value, and watch the logs.',
    again: 'Start over to try another way.',
    recorded: 'This run started from a situation.',
  },
});
