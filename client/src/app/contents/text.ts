import { defineText } from '../../ui/text/language.js';
import { formatCount } from '../../ui/text/sentence.js';

export const contentsText = defineText('contents', {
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
  units: 'Topics',
  progress: (completed: number, count: number) =>
    completed === 0 ? formatCount(count, 'lesson') : `${completed} of ${count} completed`,
  completed: 'Completed',
  keyTerms: 'Key terms',
  summary: {
    title: 'Summary',
    summary: 'The rules, key figures and misconceptions, on one page to print.',
    label: 'Read the summary',
  },
  lab: (title: string) => `Lab: ${title}`,
  quiz: {
    title: 'Quiz: Be the node',
    summary: 'Decide how a node must respond to each message.',
    label: 'Take the quiz',
  },
  comparison: {
    title: 'The protocols compared',
    summary: 'Paxos, Multi-Paxos, ZAB, Raft and PBFT: design, cost, and when to use which.',
    label: 'Compare the protocols',
  },
  conclusion: 'Conclusion',
  print: 'Print',
  next: {
    lesson: 'Next lesson',
    lab: 'Start the lab',
    unit: (title: string) => `Next unit: ${title}`,
  },
  more: 'More',
  offline: {
    title: 'Save offline copy',
    summary: 'The whole course in a single file that opens on any computer, without a network.',
  },
});
