import { defineText } from '../../ui/text/language.js';

export const demoText = defineText('demo', {
  title: 'A simulated Raft cluster',
  instruction: 'Click a node to crash or restart it.',
});
