import { defineText } from '../../ui/text/language.js';

export const sparesText = defineText('spares', {
  moveNamed: (name: string) => `Move ${name} to a tab`,
  unused: 'The cluster does not need this spare node now. You can close the tab.',
});
