import { defineText } from '../../../ui/text/language.js';

export const text = defineText('byzantineScenarios', {
  equivocation: 'Secret Byzantine node',
  silent: 'Secret silent node',
  collusion: 'Colluding Byzantine nodes',
});
