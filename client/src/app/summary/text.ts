import type { allowance, Round } from '../../activities/lab/lab.js';
import { defineText } from '../../ui/text/language.js';

export const sheetText = defineText('teacherSheet', {
  duration: (full: number, short: number) => `Allow ${full} minutes, or ${short} with the skips below.`,
  howToSkip: (skip: string, move: string) =>
    `To skip, a group chooses “${skip}” from its menu, or you choose “${move}” from yours.`,
  columns: ['Round', 'Minutes', 'If time is short'],
  keep: 'Keep.',
  skip: 'Skip.',
  basis: ({ tap, readingPerScreen, talkingPerRound }: typeof allowance) =>
    `Taps and waits are those of a simulated group of four that makes no mistake. The minutes assume ${tap} seconds per tap, ${readingPerScreen} to read each screen and ${talkingPerRound} to talk in each round. Add time for joining, second attempts and your discussion.`,
  effort: (screens: number, { taps, waitSeconds }: Round['effort']) =>
    `${screens} screens · ${taps} taps · ${waitSeconds} s waiting`,
  prediction: 'Prediction:',
  solution: 'Solution:',
  rules: 'A wrong decision is answered with the rule that it breaks:',
  mistake: 'Watch for:',
  discuss: 'Discuss:',
  aim: 'Aim:',
  lessonBasis:
    'That includes the polls, a discussion and the experiment. In class, the nodes have your students’ names.',
  rehearseLesson: 'Rehearse the lesson alone',
  rehearse: 'Rehearse the lab alone',
});
