import { assert } from '@quorate/protocols/core';
import { isFull } from '@quorate/protocols/testing/suite.js';
import { isSecrecyHold } from '@quorate/runtime';
import { afterEach, describe, expect, it, vi } from 'vitest';
import {
  labTimeoutMs,
  playRoomLab,
  type RoomPlayers,
  startRoomLab,
} from '../../../../testing/labs/room-lab.js';
import { playSoloRound } from '../../../../testing/labs/solo-lab.js';
import { getSolution, splitVotes } from '../../../../testing/labs/solutions.js';
import { createSimulatedRoom } from '../../../../testing/simulated-room/simulated-room.js';
import { breakPbft } from './lab.js';
import { dealRoles, findPlayedRoles } from './roles.js';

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
  { round: 1, verdict: 'replaced', facts: { view: 1 } },
  { round: 3, verdict: 'held', facts: { executed: expect.stringMatching(/^.-11$/), loneTeaVotes: 2 } },
  { round: 4, verdict: 'violated', facts: { executed: expect.stringMatching(/01$/) } },
  { round: 5, verdict: 'explained', facts: {} },
])('a learner who plays alone ends round $round with $verdict', async (expected) => {
  fixRoles(0.1);
  const result = await playSoloRound(breakPbft, { round: expected.round }, solve(expected.round));
  expect(result).toMatchObject({ ...expected, isSolved: true });
  expect(result.explanation).not.toMatch(/undefined|NaN|\{/);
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

  const attack = (group: RoomPlayers, until: string) => group.decideByHand({ until, pick: splitVotes });

  it.each([3, 4])('gives every role the same buttons in round %i, and rejects no choice', (round) =>
    withRound(round, async (group) => {
      await solve(round)(group);
      const listShapes = (node: string) =>
        group.decisions
          .filter(({ player }) => player === node)
          .map(({ task }) => Object.keys(task.choices).length);
      const headlines = new Set(group.decisions.map(({ task }) => task.sentence));
      expect(headlines.size, 'one headline for each step').toBe(6);
      for (const player of group.progress.players)
        expect(listShapes(player)).toEqual([1, 6, 6, 6, 0, round === 3 ? 5 : 4]);
      for (const { task, chosen } of group.decisions)
        expect(task.getFeedback?.(chosen).isCorrect).toBeUndefined();
    }),
  );

  it('waits for the last confirmation, and keeps its evidence through a long discussion', () =>
    withRound(4, async (group) => {
      await attack(group, 'discuss');
      await group.markReady(group.progress.players.slice(1));
      await group.sleep(isFull ? 300_000 : 30_000);
      expect(group.progress.goal).toBe('discuss');
      expect(group.progress.facts).not.toHaveProperty('byzantine');
      await solve(4)(group);
      const { verdict, facts } = await group.untilResult();
      expect(verdict).toBe('violated');
      expect(facts['messages']).toMatch(/[01]{16}$/);
    }));

  it('can be won after every phone has been locked for five minutes', () =>
    withRound(4, async (group) => {
      await attack(group, 'prepare');
      await group.lockFor(300_000, ...group.progress.players);
      await group.gather();
      await solve(4)(group);
      expect(await group.untilResult()).toMatchObject({ verdict: 'violated' });
    }));

  it('is not solved if the player sends nothing', () =>
    withRound(3, async (group) => {
      await group.decideByHand({ pick: () => 2 });
      expect(await group.untilResult()).toMatchObject({ verdict: 'silent', isSolved: false });
    }));

  it('lets other colluders try after a failed attack, and keeps their roles for the last round', () =>
    withRound(4, async (group) => {
      await group.decideByHand();
      const first = await group.untilResult();
      expect(first).toMatchObject({ verdict: 'held', isSolved: false });
      await group.driverOf().restart();
      await solve(4)(group);
      const { facts, verdict } = await group.untilResult();
      expect(verdict).toBe('violated');
      expect(first.facts['byzantine']).not.toContain(facts['primary']);
      await group.driverOf().open(5);
      await group.driverOf().start();
      const last = await group.untilGoal('choose');
      expect(findPlayedRoles(last.facts, 2)?.slice(0, 2)).toEqual(facts['byzantine']);
    }));

  it.each(['victim', 'colluder'])(
    'reports a violation although a %s’s phone is locked at the reveal',
    (role) =>
      withRound(4, async (group) => {
        await attack(group, 'accuse');
        const colluders = group.listByzantine();
        const { players } = group.progress;
        const sleeper = String(
          players.findLast((node) => colluders.includes(node) === (role === 'colluder')),
        );
        const driver = group.driverOf(players.find((node) => node !== sleeper));
        const locked = group.lockFor(60_000, sleeper);
        await group.sleep(15_000);
        await driver.proceed();
        await locked;
        expect(driver.progress.goal).toBe('reveal');
        expect(await group.untilResult()).toMatchObject({ verdict: 'violated' });
      }),
  );

  it('can be won although every member reloads in turn', () =>
    withRound(4, async (group) => {
      await attack(group, 'commit');
      for (const player of group.progress.players) {
        await group.close(player);
        await group.gather();
      }
      await solve(4)(group);
      expect(await group.untilResult()).toMatchObject({ verdict: 'violated' });
    }));

  it('does not say that a victim who has reloaded sent or executed nothing', () =>
    withRound(4, async (group) => {
      await attack(group, 'discuss');
      const victim = String(group.progress.players.find((node) => !group.listByzantine().includes(node)));
      await group.close(victim);
      await group.gather();
      await group.sleep(2_000);
      await attack(group, 'accuse');
      expect(group.decisions.findLast(({ player }) => player === victim)?.task.note).not.toMatch(/nothing/i);
    }));

  it('reveals players whose tabs are hidden', () =>
    withRound(4, async (group) => {
      await attack(group, 'accuse');
      const byzantine = group.listByzantine();
      const { players } = group.progress;
      const visible = players.find((node) => !byzantine.includes(node));
      for (const node of players) group.tabOf(node).setHidden(node !== visible);
      await group.markReady(players);
      expect(await group.until(() => group.driverOf(visible).progress.verdicts[3] ?? false)).toBe('violated');
    }));

  it.each([false, true])('ends if a member lifts the secrecy (restored: %s)', (isRestored) =>
    withRound(3, async (group) => {
      await attack(group, 'prePrepare');
      const { players } = group.progress;
      const { quorate } = group.tabOf(String(players[0]));
      // A hidden page checks no goal.
      for (const node of players) group.tabOf(node).setHidden(true);
      await quorate.breakpoints.remove(String(quorate.breakpoints.list().find(isSecrecyHold)?.id));
      await group.until(() => quorate.room().byzantineNodes.some(({ revealed }) => revealed));
      if (isRestored) await quorate.breakpoints.add({ action: 'hold', on: { event: 'report' } });
      for (const node of players) group.tabOf(node).setHidden(false);
      expect(await group.untilResult()).toMatchObject({ verdict: 'abandoned' });
    }),
  );
});

it.each([2, 3, 4, 6])('gives each of %i members a turn at colluding within as many deals', (size) => {
  fixRoles(0.9);
  const members = [...'abcdef'].slice(0, size);
  const turns: string[] = [];
  for (const _ of members) turns.push(...dealRoles(members, 2, { turns }, ['x', 'y']).players);
  expect(new Set(turns)).toEqual(new Set(members));
});

it.each(isFull ? [4, 5, 6] : [6])('a group of %i finishes the lab', async (size) => {
  fixRoles(size / 10);
  const sim = createSimulatedRoom(size + 1, size);
  await sim.waitFor(sim.host.quorate.groups.split(size));
  expect(await playRoomLab(sim, 'break-pbft')).toEqual([
    ['replaced', 'committed', 'held', 'violated', 'explained'],
  ]);
});
