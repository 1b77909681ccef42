import type { RoundScript } from './players.js';
import { agreeWithPaxos } from './solutions/agree-with-paxos.js';
import { breakPbft } from './solutions/break-pbft.js';
import { crashRaft } from './solutions/crash-raft.js';
import { getTheMessageThrough } from './solutions/get-the-message-through.js';
import { recoverZab } from './solutions/recover-zab.js';

/* The moves that solve each round. The same scripts run in the simulator, in a simulated room and on real tabs. */

/** One script for each round, by the lab's id. */
export const solutions: { readonly [lab: string]: readonly RoundScript[] } = {
  'agree-with-paxos': agreeWithPaxos,
  'break-pbft': breakPbft,
  'crash-raft': crashRaft,
  'get-the-message-through': getTheMessageThrough,
  'recover-zab': recoverZab,
};

export function getSolution(lab: string, round: number): RoundScript {
  const script = solutions[lab]?.[round - 1];
  if (script === undefined) throw new RangeError(`there is no solution for round ${round} of ${lab}`);
  return script;
}
