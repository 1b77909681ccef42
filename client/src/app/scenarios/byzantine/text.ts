import { defineText } from '../../../ui/text/language.js';

export const text = defineText('equivocationScenario', {
  label: 'Secret Byzantine node',
});
