import { defineText } from '../../ui/text/language.js';

export const panelsText = defineText('panels', {
  choose: 'Panel',
  names: { logs: 'Logs', messages: 'Messages', store: 'Store', safety: 'Safety' },
  empty: 'Nothing is stored yet.',
});
