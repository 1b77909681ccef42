import { defineText } from '../../../ui/text/language.js';
import { formatCount } from '../../../ui/text/sentence.js';

export const groupLobbyText = defineText('groupLobby', {
  cardTitle: 'Group labs',
  cardIntro: 'Each group runs its own cluster, and tries to break it. You see who needs help.',
  formGroups: 'Work in groups…',
  formGroupsTitle: 'Divides the class into groups. This stops any current run.',
  dissolve: 'Back to the whole class',
  chooseActivity: 'Choose a lab',
  otherActivity: 'Or a lesson, or free experiments',
  freeExperiments: 'Free experiments',
  lessonsOn: (unit: string) => `Lessons: ${unit}`,
  size: 'Group size',
  groupsOf: (size: number) => `Groups of ${size}`,
  seating: 'Seating',
  dealt: 'Assign automatically',
  choice: 'Students choose',
  start: (title: string) => `Start: ${title}`,
  needsStudents: 'Wait until a student has joined.',
  smallGroups: {
    simulated: (min: number) => `A group of fewer than ${min} uses a simulated cluster.`,
    intolerant: (min: number) => `This protocol works best in groups of at least ${min}.`,
  },
  groups: 'Groups',
  counts: (students: number, groups: number) =>
    `${formatCount(students, 'student')}, ${formatCount(groups, 'group')}`,
  noStudents: 'Students appear here as they join.',
  moveHint: 'Select a name to move that student. At the start, leftover students join the other groups.',
  unseated: 'No group',
  offline: (name: string) => `${name} (offline)`,
  groupOf: (name: string) => `${name}’s group`,
  chooseGroup: 'Choose your group',
  chooseGroupHint: 'Everyone at a table picks the same one.',
  willBeSeated: (host: string) => `Waiting for ${host} to put you in a group.`,
  ownGroup: (number: number) => `You are in Group ${number}.`,
  empty: 'empty',
  full: 'This group is full.',
});
