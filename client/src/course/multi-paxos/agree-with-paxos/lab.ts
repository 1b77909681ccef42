import type { Lab } from '../../../activities/lab/lab.js';
import { changeChosenValue, duel } from './ballots.js';
import { paxosByHand } from './by-hand.js';
import { staleRead } from './stale-read.js';
import { text } from './text.js';

/** A group finds out that Paxos can be delayed but not made to choose twice, and that a lease relies on clocks. */
export const agreeWithPaxos: Lab = {
  text,
  minPlayers: 3,
  simulatedPlayers: 4,
  rounds: [paxosByHand, duel, changeChosenValue, staleRead],
};
