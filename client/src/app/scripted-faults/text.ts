import { defineText } from '../../ui/text/language.js';

export const text = defineText('midBroadcastCrash', {
  label: 'Crash mid-broadcast',
  title: 'This node broadcasts a message and crashes after reaching only some of the others',
  tooManyTabs: (limit: number) => `With more than ${limit} tabs, use the gossip lesson instead.`,
  message: 'hello',
});
