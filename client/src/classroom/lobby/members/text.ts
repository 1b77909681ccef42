import { defineText } from '../../../ui/text/language.js';

/** Text for the dialog in which a teacher locks the room and removes members. */
export const membersText = defineText('members', {
  title: 'Members',
  open: 'Anyone with the code can join.',
  locked: 'Locked. Only the members below can join.',
  lock: 'Lock the room',
  unlock: 'Unlock',
  select: 'Select by arrival or status',
  recent: (minutes: number) => `Last ${minutes} min`,
  spares: (count: number) => `+ ${count} spare ${count === 1 ? 'node' : 'nodes'}`,
  confirmedBy: (name: string) => `(new browser, confirmed by ${name})`,
  states: { here: 'Connected', away: 'Away', left: 'Left', unseen: 'Never appeared' },
  nobody: 'Nobody matches.',
  unseen: (count: number) =>
    count === 1 ? '1 more member has never appeared.' : `${count} more members have never appeared.`,
  remove: (count: number) => (count === 0 ? 'Remove' : `Remove ${count} selected`),
  selectFirst: 'Select members first.',
  lockFirst: 'Lock the room too, or they can return under a new name.',
  removed: (count: number) => `Removed (${count})`,
  waiting: (count: number) => `${count} waiting to join`,
  admit: (name: string) => `Admit ${name}`,
  readmit: (name: string) => `Readmit ${name}`,
});
