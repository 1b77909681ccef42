import { defineText } from '../../../ui/text/language.js';

export const text = defineText('splitVoteScenario', {
  label: 'Cause a split vote',
});
