import { defineText } from '../../ui/text/language.js';

export const groupsText = defineText('groups', {
  kinds: { lab: 'Group lab', lesson: 'Lesson', protocol: 'Free experiments' },
  round: (number: number) => `Round ${number}`,
  step: (number: number) => `Step ${number}`,
  allGroups: 'All groups',
  pauseAll: 'Pause all',
  resumeAll: 'Resume all',
  lookUp: 'Please look up.',
  compare: 'Compare results',
  more: 'More',
  moveStudents: 'Move students…',
  moveAll: 'Move all groups',
  moveAllIntro: 'Every group leaves what it is doing, and continues from the point that you choose.',
  end: 'End the activity',
  endWarning: 'Everyone returns to the lobby. The progress and results are discarded.',
  chooseNext: 'Choose the next activity',
  restart: 'Start a new run',
  restartTitle: 'Starts a new run for this group, with empty disks and no faults',
  notRunning: 'The cluster is not running',
  latecomers: 'Join at',
});
