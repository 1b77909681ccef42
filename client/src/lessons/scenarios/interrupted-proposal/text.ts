import { defineText } from '../../../ui/text/language.js';

export const text = defineText('interruptedProposalScenario', {
  label: 'Crash proposer in phase 2',
  title: 'Your node proposes a value and crashes after one other node accepts it. Exactly a quorum stays up',
  value: 'red',
  alreadyProposed: 'A value has already been proposed. Start a new run.',
  needsFive: 'This needs five or seven voters, including this tab.',
});
