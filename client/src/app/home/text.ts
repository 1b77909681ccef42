import { defineText } from '../../ui/text/language.js';

export const demoText = defineText('demo', {
  title: 'A simulated Raft cluster',
  instruction: 'Simulated Raft. Press × to close a tab, and its outline to reopen it.',
  close: (name: string) => `Close ${name}’s tab`,
});
