import { describe, expect, it } from 'vitest';
import { findRoles, type RoundScript } from '../../../../testing/labs/players.js';
import { labTimeoutMs, startRoomLab } from '../../../../testing/labs/room-lab.js';
import { playSoloRound } from '../../../../testing/labs/solo-lab.js';
import { getSolution } from '../../../../testing/labs/solutions.js';
import type { VirtualPlayers } from '../../../../testing/labs/virtual-players.js';
import { createSimulatedRoom } from '../../../../testing/simulated-room/simulated-room.js';
import { decodeScene } from '../../../activities/lab/by-hand/scene.js';
import type { Round } from '../../../activities/lab/lab.js';
import { discoveryByHand } from './by-hand.js';
import { discardProposal, keepProposal, orderWrites, recoverZab } from './lab.js';

const getNumber = (round: Round) => recoverZab.rounds.indexOf(round) + 1;
const solve = (round: Round) => getSolution('recover-zab', getNumber(round));

/** Plays a round alone, checks its verdict, and returns its facts. */
async function play(round: Round, verdict: string, script: RoundScript<VirtualPlayers> = solve(round)) {
  const result = await playSoloRound(recoverZab, { round: getNumber(round) }, script);
  expect(result).toMatchObject({ verdict, attempt: 1 });
  expect(result.explanation).not.toMatch(/undefined|NaN|\{/);
  return result.facts;
}

describe('Recover ZAB', () => {
  it('needs writes from two nodes', async () => {
    const facts = await play(orderWrites, 'ordered', async (group) => {
      const [first = '', second = ''] = (await group.untilGoal('write')).players;
      await group.submit(first, 'pizza');
      await group.untilGoal('overwrite');
      await group.submit(first, 'tea');
      await group.untilRemark('sameNode');
      await group.submit(second, 'soup');
    });
    expect(facts).toMatchObject({ firstValue: 'pizza', value: 'soup' });
    expect(orderWrites.text().verdicts['ordered']?.explain(facts)).toMatch(
      /pizza got \S+ \(1,\s1\).*soup got \(1,\s3\)/,
    );
  });

  it('elects the follower with the proposal, even after a restart and a partition', async () => {
    let holder = '';
    const facts = await play(keepProposal, 'survived', async (group) => {
      const [leader] = await findRoles(group, 'copy', 'oldLeader');
      const [follower] = await findRoles(group, 'copy', 'follower');
      holder = follower;
      await group.close(follower);
      await group.untilRemark('followerDown');
      await group.reopen(follower);
      await group.cut(leader);
      await group.untilRemark('leaderCut');
      await group.sleep(30_000);
      await group.reconnect(leader);
      await solve(keepProposal)(group);
    });
    expect(facts['leader']).toBe(holder);
  });

  it('offers the proposal to only one follower at a table', async () => {
    const sim = createSimulatedRoom(5, 1, { isFast: true });
    await sim.waitFor(sim.host.quorate.groups.split(4));
    const [group = expect.fail('there is no group')] = await startRoomLab(sim, 'recover-zab');
    await sim.waitFor(group.driverOf().open(getNumber(keepProposal)));
    await sim.waitFor(group.driverOf().start());
    const { facts } = await sim.waitFor(group.untilGoal('copy'), labTimeoutMs);
    const { goal, context } = group.driverOf();
    expect(goal?.moves?.(context).map(({ node }) => node)).toEqual([facts['follower']]);
  });

  it('loses a proposal that no follower has received', () =>
    play(keepProposal, 'discarded', async (group) =>
      group.close((await findRoles(group, 'copy', 'oldLeader'))[0]),
    ));

  it('truncates the old leader’s history', () => play(discardProposal, 'truncated'));

  it('keeps the proposal if the old leader takes part in the election', () =>
    play(discardProposal, 'survived', async (group) => {
      const [leader, follower] = await findRoles(group, 'crash', 'oldLeader');
      await group.close(leader, follower);
      await group.reopen(leader);
    }));

  it('ends the round by hand with tea committed in the new epoch, and not by the old leader', async () => {
    const { scene } = await play(discoveryByHand, 'discovered');
    expect(decodeScene(String(scene)).nodes.map(({ after }) => after)).toMatchObject([
      { role: 'leading', epoch: 2, commitIndex: 2 },
      { epoch: 2, commitIndex: 2 },
      { epoch: 2, commitIndex: 2 },
      { epoch: 1, commitIndex: 1 },
    ]);
  });

  it('notices that a leader which was reported as closed has committed', () =>
    play(discardProposal, 'committedEarly', async (group) => {
      const [leader] = await findRoles(group, 'crash', 'oldLeader');
      await group.driverOf().confirmCrash(leader);
    }));
});
