import { defineText } from '../../ui/text/language.js';

export const sparesText = defineText('spares', {
  title: 'Spare nodes',
  intro:
    'These nodes run inside your tab until people replace them. Give one its own tab, and close that tab to crash it.',
  move: 'Move to a tab',
  moveNamed: (name: string) => `Move ${name} to a tab`,
  unused: 'The cluster does not need this spare node now. You can close the tab.',
});
