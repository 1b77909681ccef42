import { defineText } from '../../ui/text/language.js';
import { pluralize } from '../../ui/text/sentence.js';

/** Text for the challenges, in which the learner must reach a goal in a simulated cluster. */
export const challengesText = defineText('challenges', {
  goal: 'Goal',
  moves: 'Actions',
  done: 'Your actions',
  delivered: 'What each node has delivered, in order',
  nothingDone: 'none yet',
  watch: 'Watch what happens.',
  solved: 'Solved.',
  lost: 'The goal can no longer be reached.',
  undo: 'Undo',
  hint: 'Hint',
  problems: {
    damaged: 'This line is incomplete or damaged. Ask for it again.',
    renamed: 'This solution does not match its name. The name was changed, by hand or in transit.',
    mismatch:
      'These actions do not solve this student’s variant of the challenge. The line was edited or damaged.',
    error: 'Quorate failed to replay this line. Ask for a shorter solution.',
    homework: 'This answers homework set from a live run. Check it in the homework file that you saved.',
    otherVersion: 'Another version of Quorate wrote this line. Check it with that version.',
  },
  omitted: (count: number) =>
    `Too many lines: ${count} ${pluralize(count, 'is', 'are')} not shown. Paste the text in smaller parts.`,
  line: 'Send this line to your teacher',
  tooLong: 'Too many actions. Start over.',
  handIn: 'Hand in',
  handInFirst: 'First explain why it worked.',
  clusterOf: (name: string) => `${name}’s cluster`,
  otherName: 'Change name',
  nameFirst: 'Enter your name.',
  playAs: 'Start',
  ownFirst:
    'For homework, solve the challenge under your name. Each name gets its own arrangement of nodes, so the challenge starts over.',
  solveFirst: 'Solve the challenge first.',
  showTurn: 'See what happened',
  why: 'Why did it work? One sentence',
  copy: 'Copy',
  paste: 'Paste all the lines that your students sent:',
  columns: ['Name', 'Challenge', 'Result', 'Why it worked'],
  save: 'Save results as CSV',
  stillChecking: 'Some answers are still being checked.',
  isSolved: 'solved',
  place: (unit: string, number: number, count: number) => `${unit} · challenge ${number} of ${count}`,
});
