import type { Lab } from '../../../activities/lab/lab.js';
import { discoveryByHand } from './by-hand.js';
import { discardProposal, keepProposal, writeToTree } from './rounds.js';
import { text } from './text.js';

/** A group finds out what becomes of a crashed ZAB leader's last proposal. */
export const recoverZab: Lab = {
  text,
  minPlayers: 3,
  simulatedPlayers: 4,
  rounds: [writeToTree, keepProposal, discardProposal, discoveryByHand],
};
