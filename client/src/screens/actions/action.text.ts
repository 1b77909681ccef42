import { defineText } from '../../ui/text/language.js';

/** Text for the action bar and the menus. */
export const actionText = defineText('action', {
  bar: 'Actions',
  submit: { log: 'Submit', decision: 'Propose', broadcast: 'Send', custom: '' },
  type: 'Type your own…',
  otherValues: 'Other values',
  request: 'Send a request…',
  cutOwn: 'Cut my links',
  restore: 'Restore links',
  cut: 'Cut its links',
  client: 'You are a client: you submit, but don’t vote.',
  inspect: 'Inspect',
  find: 'Show on the projector',
  via: (name: string) => `Submit via ${name}`,
  actAs: (name: string) => `Act as ${name}`,
  network: 'Network',
  cutLink: 'Cut the link to',
  partitionWith: 'Partition together with',
  partition: 'Partition',
  needsOtherSide: 'Leave a node on the other side.',
  clock: 'Clock and timers',
  link: 'Later messages',
});
