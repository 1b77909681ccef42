import { defineText } from '../../ui/text/language.js';
import { formatCount } from '../../ui/text/sentence.js';

export const contentsText = defineText('contents', {
  home: 'Home page',
  intro: 'Each lesson runs a real protocol in a simulated cluster. Predict what happens, then watch.',
  notFound: (id: string) => `There is no lesson or lab called “${id}”. Choose one from the list below.`,
  challengesRemoved:
    'Challenges and their homework checker have been removed. Choose a lab, lesson or quiz on the same topic below. To check a solution that was already handed in, use Quorate 1.1 or its offline copy.',
  title: 'Lessons',
  about: 'About three minutes each, alone or with a class.',
  start: (title: string) => `Start: ${title}`,
  continue: (title: string) => `Continue: ${title}`,
  resume: (title: string, step: number) => `Resume: ${title}, step ${step}`,
  resumeAt: (step: number, count: number) => `Resume at step ${step} of ${count}`,
  startOver: 'Start over',
  reset: {
    title: 'Reset progress…',
    warning:
      'This deletes the ticks and your place in each lesson from this browser. Code and passed assignments in the editor are kept.',
    confirm: 'Delete progress',
    done: 'Progress was reset.',
  },
  openPlayground: 'Open the playground',
  units: 'Topics',
  progress: (completed: number, count: number) =>
    completed === 0 ? formatCount(count, 'lesson') : `${completed} of ${count} completed`,
  completed: 'Completed',
  keyTerms: 'Key terms',
  quiz: 'Quiz:',
  quizTitle: 'Be the node',
  next: {
    lesson: 'Next lesson',
    quiz: 'Take the quiz',
    unit: (title: string) => `Next unit: ${title}`,
  },
  labs: {
    title: 'Group labs',
    summary: 'Made for a table of three to six. Here you play every member yourself.',
  },
  more: 'More',
  playground: {
    title: 'Playground',
    summary: 'Run any protocol, inject faults, and go back in time to try something else.',
  },
  editorSummary: 'Programming assignments from Ping to Raft and PBFT, with tests that replay every failure.',
  offline: {
    title: 'Save offline copy',
    summary: 'The whole course in a single file that opens on any computer, without a network.',
  },
});
