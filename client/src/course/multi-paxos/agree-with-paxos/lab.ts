import type { Lab } from '../../../activities/lab/lab.js';
import { defineProse } from '../../../ui/text/prose.js';
import { changeChosenValue, chooseValue, duel } from './ballots.js';
import { paxosByHand } from './by-hand.js';
import prose from './en.md';
import { staleRead } from './stale-read.js';

/** A group finds out that Paxos can be delayed but not made to choose twice, and that a lease relies on clocks. */
export const agreeWithPaxos: Lab = {
  text: defineProse(prose),
  protocol: 'multi-paxos',
  minPlayers: 3,
  simulatedPlayers: 4,
  rounds: [chooseValue, duel, paxosByHand, changeChosenValue, staleRead],
};
