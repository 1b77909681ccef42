import { defineText } from '../../ui/text/language.js';

export const scenariosText = defineText('scenarios', {
  cancel: 'Cancel',
  needsThreeNodes: 'This needs at least three nodes.',
  needsQuorumOfFollowers: 'Too few voters are running to elect another leader.',
  needsHostOrCoHost: 'Only the host and co-hosts can do this, because it acts as other nodes.',
});
