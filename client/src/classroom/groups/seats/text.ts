import { defineText } from '../../../ui/text/language.js';

export const seatsText = defineText('seats', {
  question: 'Have you been here before?',
  intro: 'This browser has no seat in the room. If one of these is yours, take it back.',
  claim: (name: string) => `I am ${name}`,
  isNew: 'I am new here',
  stillOpen: (name: string) =>
    `${name}’s tab is still connected. To continue here instead, close that tab and wait a moment.`,
  askTablemate: 'Ask someone in your group, or the host, to confirm. Show them this code:',
  askHost: 'The room is locked, so ask the host to confirm. Show them this code:',
  request: (name: string, code: string) =>
    `Is ${name} back in another browser? Confirm only if their screen shows ${code}.`,
  namesake: (newcomer: string, absent: string) =>
    `Is ${newcomer} the same student as ${absent}, whose tab is closed? Confirm to replace that tab.`,
  confirm: 'Confirm',
  decline: 'Decline',
  emptyDisk:
    'You have your seat back, but not your disk. A node that forgot its votes must wait for a new run, with empty logs.',
  full: 'This cluster is full',
  fullDetail: (max: number) =>
    `It has ${max} members, which is the limit. Keep this page open, and you will join when one of them leaves.`,
  waiting: 'Waiting for confirmation',
});
