import { describe, expect, it, onTestFinished } from 'vitest';
import { findRoles, type RoundScript } from '../../../../testing/labs/players.js';
import { playSoloRound } from '../../../../testing/labs/solo-lab.js';
import { getSolution } from '../../../../testing/labs/solutions.js';
import type { VirtualPlayers } from '../../../../testing/labs/virtual-players.js';
import { reserveValueTones } from '../../../figure/value-tone.js';
import { crashRaft } from './lab.js';

const solve = (round: number) => getSolution('crash-raft', round);

/** Plays a round with four nodes, and checks that it is solved in its first run. */
async function play(round: number, script: RoundScript<VirtualPlayers> = solve(round)) {
  const result = await playSoloRound(crashRaft, { round, playerCount: 4 }, script);
  expect(result).toMatchObject({ isSolved: true, attempt: 1 });
  expect(result.explanation).not.toMatch(/undefined|NaN|\{/);
  return result.facts;
}

describe('Crash Raft', () => {
  it('explains a follower’s crash, and lets the group repair it', async () => {
    const facts = await play(1, async (group) => {
      const [leader, follower] = await findRoles(group, 'elect', 'leader');
      await group.close(follower);
      expect(await group.untilRemark('followerDown')).toEqual({ node: follower, leader });
      await group.reopen(follower);
      await solve(1)(group);
    });
    expect(facts['leader']).not.toBe(facts['oldLeader']);
  });

  it('rarely splits the vote of three survivors, all of whose votes a candidate needs', async () => {
    let failedTerms = 0;
    for (let seed = 1; seed <= 12; seed++) {
      const { facts } = await playSoloRound(crashRaft, { playerCount: 4, seed }, solve(1));
      failedTerms += Number(facts['term']) - Number(facts['oldTerm']) - 1;
    }
    expect(failedTerms).toBeLessThanOrEqual(4);
  });

  it('submits its first command in the language of the room’s buttons, not of the page', async () => {
    reserveValueTones(() => ['피자', '녹차']);
    onTestFinished(() => reserveValueTones(() => undefined));
    expect(await play(1)).toMatchObject({ pizza: '피자' });
  });

  it('finds the limit from below', async () => {
    const facts = await play(3, async (group) => {
      const [leader] = await findRoles(group, 'survive', 'leader');
      await group.submit(leader, 'soup');
      await group.untilRemark('tooFew');
      await solve(3)(group);
    });
    expect(facts).toMatchObject({ command: 'pizza', down: { length: 1 }, reached: 2 });
  });

  it('finds the limit from above', async () => {
    const facts = await play(3, async (group) => {
      const [leader, follower, followers] = await findRoles(group, 'survive', 'leader');
      await group.close(...followers.slice(0, 2));
      await group.submit(leader, 'tea');
      await group.sleep(20_000);
      expect(group.progress.goal).toBe('survive');
      await group.reopen(follower);
    });
    expect(facts).toMatchObject({ command: 'tea', down: { length: 1 }, reached: 2 });
  });

  it('gets two leaders after an isolated follower has deposed the first one', async () => {
    const facts = await play(4, async (group) => {
      const [, follower] = await findRoles(group, 'split', 'leader');
      await group.cut(follower);
      await group.untilRemark('followerCut');
      await group.sleep(10_000);
      await group.reconnect(follower);
      await group.sleep(20_000);
      const leader = await group.driverOf().context.stage.untilLeader();
      await group.cut(leader);
      await group.submit(leader, 'tea');
      await group.submit(String(group.progress.players.find((node) => node !== leader)), 'soup');
      await group.untilGoal('heal');
      await group.reconnect(leader);
    });
    expect(facts).toMatchObject({ command: 'tea', index: 2 });
  });

  it('counts crashes one after another as an outage, but only once every node has crashed', () =>
    play(5, async (group) => {
      for (const node of (await group.untilGoal('closeAll')).players) {
        await group.sleep(5_000);
        expect(group.progress.goal).toBe('closeAll');
        await group.close(node);
        await group.reopen(node);
      }
    }));
});
