import type { Lab } from '../../../activities/lab/lab.js';
import { defineProse } from '../../../ui/text/prose.js';
import { discoveryByHand } from './by-hand.js';
import prose from './en.md';
import { discardProposal, keepProposal, writeToTree } from './rounds.js';

/** A group finds out what becomes of a crashed ZAB leader's last proposal. */
export const recoverZab: Lab = {
  text: defineProse(prose),
  protocol: 'zab',
  minPlayers: 3,
  simulatedPlayers: 4,
  rounds: [writeToTree, keepProposal, discardProposal, discoveryByHand],
};
