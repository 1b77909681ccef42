import { assert } from '@quorate/shared/core';
import { isSecrecyHold } from '@quorate/shared/runtime';
import { isFull } from '@quorate/shared/testing/suite';
import { afterEach, describe, expect, it, vi } from 'vitest';
import {
  labTimeoutMs,
  playRoomLab,
  type RoomPlayers,
  startRoomLab,
} from '../../../../testing/labs/room-lab.js';
import { playSoloRound } from '../../../../testing/labs/solo-lab.js';
import { getSolution } from '../../../../testing/labs/solutions.js';
import { passBriefing } from '../../../../testing/labs/solutions/break-pbft.js';
import { createSimulatedRoom } from '../../../../testing/simulated-room/simulated-room.js';
import { breakPbft } from './lab.js';
import { findPlayedRoles } from './roles.js';

const solve = (round: number) => getSolution('break-pbft', round);
/** Fixes the deal of the roles. Below 0.5, a single Byzantine replica is the primary. */
function fixRoles(sample: number): void {
  const fill = crypto.getRandomValues.bind(crypto);
  vi.spyOn(crypto, 'getRandomValues').mockImplementation((array) =>
    array instanceof Uint32Array && array.length === 1 ? array.fill(sample * 2 ** 32) : fill(array),
  );
}

afterEach(() => {
  vi.restoreAllMocks();
});

it.each([
  { round: 1, verdict: 'committed', logs: Array(4).fill(['pizza']) },
  { round: 2, verdict: 'replaced', facts: { view: 1 } },
  { round: 3, verdict: 'held', facts: { executed: expect.stringMatching(/^.-11$/), loneTeaVotes: 2 } },
  { round: 4, verdict: 'violated', facts: { executed: expect.stringMatching(/01$/) } },
  { round: 5, verdict: 'explained', facts: {} },
])('a learner who plays alone ends round $round with $verdict', async (expected) => {
  fixRoles(0.1);
  const result = await playSoloRound(breakPbft, { round: expected.round }, async (group) => {
    await solve(expected.round)(group);
    if (group.progress.goal === 'accuse') await group.proceed();
  });
  expect(result).toMatchObject({ ...expected, isSolved: true });
  expect(result.explanation).not.toMatch(/undefined|NaN/);
});

describe('a round with secret roles', () => {
  async function withRound(round: number, script: (group: RoomPlayers) => Promise<void>): Promise<void> {
    fixRoles(0.9);
    const sim = createSimulatedRoom(5, 1);
    await sim.waitFor(sim.host.quorate.groups.split(4));
    const [group] = await startRoomLab(sim, 'break-pbft');
    assert(group !== undefined, 'there is no group');
    await sim.waitFor(group.driverOf().open(round));
    await sim.waitFor(group.driverOf().start());
    await sim.waitFor(script(group), labTimeoutMs);
  }

  it('starts its clock only when every player is ready', () =>
    withRound(3, async (group) => {
      const [slow = '', ...others] = (await group.untilGoal('briefing')).players;
      await group.markReady(others);
      await group.sleep(60_000);
      expect(group.progress.goal).toBe('briefing');
      expect(group.listByzantine()).toHaveLength(1);
      await group.markReady([slow]);
      await group.untilGoal('prePrepare');
    }));

  it('is not solved if the player sends nothing', () =>
    withRound(3, async (group) => {
      await passBriefing(group);
      await group.untilGoal('commit');
      expect(await group.untilResult()).toMatchObject({ verdict: 'silent', isSolved: false });
    }));

  it('makes a victim the primary of a replay, and keeps the latest roles for the last round', () =>
    withRound(4, async (group) => {
      await solve(4)(group);
      const first = await group.untilResult();
      await group.driverOf().restart();
      await solve(4)(group);
      const { facts } = await group.untilResult();
      expect(first.facts['byzantine']).not.toContain(facts['primary']);
      await group.driverOf().open(5);
      await group.driverOf().start();
      const last = await group.untilGoal('choose');
      expect(findPlayedRoles(last.facts, 2)?.slice(0, 2)).toEqual(facts['byzantine']);
    }));

  it('ends if the colluders stall, and lets them try again', () =>
    withRound(4, async (group) => {
      await passBriefing(group);
      await group.equivocate('PrePrepare');
      await group.untilGoal('commit');
      expect(group.progress.facts).not.toHaveProperty('byzantine');
      expect(await group.untilResult()).toMatchObject({ verdict: 'held', isSolved: false });
      await group.driverOf().restart();
      await solve(4)(group);
      expect(await group.untilResult()).toMatchObject({ verdict: 'violated', attempt: 2 });
    }));

  it('ends if the player leaves', () =>
    withRound(3, async (group) => {
      await passBriefing(group);
      await group.untilGoal('prepare');
      await group.close(...group.listByzantine());
      expect(await group.untilResult()).toMatchObject({ verdict: 'abandoned' });
    }));

  it('can be won although every member reloads in turn', () =>
    withRound(4, async (group) => {
      const { players } = await passBriefing(group);
      await group.equivocate('PrePrepare');
      await group.untilGoal('prepare');
      await group.equivocate('Prepare');
      await group.untilGoal('commit');
      await group.equivocate('Commit');
      for (const player of players) {
        await group.close(player);
        await group.gather();
      }
      expect(await group.untilResult()).toMatchObject({ verdict: 'violated' });
    }));

  it('reveals players whose tabs are hidden', () =>
    withRound(4, async (group) => {
      await solve(4)(group);
      const byzantine = group.listByzantine();
      const { players } = group.progress;
      const visible = players.find((node) => !byzantine.includes(node));
      for (const node of players) group.tabOf(node).setHidden(node !== visible);
      expect(await group.until(() => group.driverOf(visible).progress.verdicts[3] ?? false)).toBe('violated');
    }));

  it('ends if a member lifts the secrecy during a pause and then restores it', () =>
    withRound(3, async (group) => {
      const { players } = await passBriefing(group);
      const { quorate } = group.tabOf(String(players[0]));
      await group.driverOf().context.stage.pause();
      await group.until(() => quorate.status().paused);
      await quorate.breakpoints.remove(String(quorate.breakpoints.list().find(isSecrecyHold)?.id));
      await group.until(() => quorate.room().byzantineNodes.some(({ revealed }) => revealed));
      await quorate.breakpoints.add({ action: 'hold', on: { event: 'report' } });
      await group.sleep(1_000);
      await group.driverOf().context.stage.resume();
      expect(await group.untilResult()).toMatchObject({ verdict: 'abandoned' });
    }));

  it('ends for everyone if a member lifts the secrecy', () =>
    withRound(3, async (group) => {
      const { players } = await passBriefing(group);
      const { breakpoints } = group.tabOf(String(players[0])).quorate;
      await breakpoints.remove(String(breakpoints.list().find(isSecrecyHold)?.id));
      expect(await group.untilResult()).toMatchObject({ verdict: 'abandoned' });
    }));
});

it.each(isFull ? [4, 5, 6] : [6])('a group of %i finishes the lab', async (size) => {
  fixRoles(size / 10);
  const sim = createSimulatedRoom(size + 1, size);
  await sim.waitFor(sim.host.quorate.groups.split(size));
  expect(await playRoomLab(sim, 'break-pbft')).toEqual([
    ['committed', 'replaced', 'held', 'violated', 'explained'],
  ]);
});
