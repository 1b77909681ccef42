import { describe, expect, it } from 'vitest';
import { findRoles, type RoundScript } from '../../../../testing/labs/players.js';
import { playSoloRound } from '../../../../testing/labs/solo-lab.js';
import { getSolution } from '../../../../testing/labs/solutions.js';
import type { VirtualPlayers } from '../../../../testing/labs/virtual-players.js';
import type { Round } from '../../../activities/lab/lab.js';
import { clearBreakpoints } from '../../../activities/lab/round-parts.js';
import { startElection } from '../elections.js';
import { figure8 } from './figure-8.js';
import { crashRaft } from './lab.js';

const getNumber = (round: Round) => crashRaft.rounds.indexOf(round) + 1;
const solve = (round: Round) => getSolution('crash-raft', getNumber(round));

/** Plays a round alone, checks its verdict, and returns its facts. */
async function play(round: Round, verdict: string, script: RoundScript<VirtualPlayers> = solve(round)) {
  const result = await playSoloRound(crashRaft, { round: getNumber(round) }, script);
  expect(result).toMatchObject({ verdict, attempt: 1 });
  expect(result.explanation).not.toMatch(/undefined|NaN|\{/);
  return result.facts;
}

describe('the round on Figure 8', () => {
  async function replicate(group: VirtualPlayers) {
    const [first] = await findRoles(group, 'replicate', 'first');
    await group.press(first, 'timeOut');
    await group.untilGoal('challenge');
    return first;
  }

  it('overwrites an entry that a majority stores', () => play(figure8, 'overwritten'));

  it('protects the entry with one of the current term', () =>
    play(figure8, 'protected', async (group) => group.submit(await replicate(group), 'soup')));

  it('ends if the rival’s entry is overwritten', () =>
    play(figure8, 'rivalRepaired', async (group) => {
      await replicate(group);
      await clearBreakpoints(group.driverOf().context.stage);
    }));

  it('ends if the rival is elected first', () =>
    play(figure8, 'rivalFirst', async (group) => {
      const [rival] = await findRoles(group, 'replicate', 'rival');
      const { stage } = group.driverOf().context;
      await startElection(stage, rival);
      await stage.resume();
    }));
});
