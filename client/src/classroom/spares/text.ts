import { defineText } from '../../ui/text/language.js';

export const sparesText = defineText('spares', {
  title: 'Spare nodes',
  intro:
    'These nodes run inside your tab until people replace them. Give one its own tab, and close that tab to crash it.',
  move: 'Move to a tab',
  moveNamed: (name: string) => `Move ${name} to a tab`,
  ownTab: (name: string) => `${name} has restarted in this tab, from its disk. Close the tab to crash it.`,
  hint: 'Next, give each node its own tab. Then close the leader’s.',
  phoneHint: 'Next, press Invite. Each friend’s phone becomes a node.',
  lost: (names: string, holder: string) => `${names} ran inside ${holder}’s tab, and went down with it.`,
  reopen: (holder: string) => `Reopen ${holder}’s tab`,
  unused: 'The cluster does not need this spare node now. You can close the tab.',
});
