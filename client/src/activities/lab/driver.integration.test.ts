import { assert } from '@quorate/protocols/core';
import { describe, expect, it } from 'vitest';
import { findRoles } from '../../../testing/labs/players.js';
import { labTimeoutMs, type RoomPlayers, startRoomLab } from '../../../testing/labs/room-lab.js';
import { getSolution } from '../../../testing/labs/solutions.js';
import { loseMessages } from '../../../testing/lesson-fuzzer/unruly-room.js';
import { SimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import type { LabDriver } from './driver.js';
import { completeGoal } from './progress.js';

const solve = (round: number) => getSolution('crash-raft', round);

/** Runs a script on a group that has been assigned Crash Raft. The room's last tab is closed, for a latecomer. */
async function withGroup(size: number, script: (group: RoomPlayers, sim: SimulatedRoom) => Promise<void>) {
  const sim = new SimulatedRoom(size + 2, 1, { hasSpares: true });
  for (const tab of sim.tabs.slice(0, -1)) {
    tab.open();
    sim.advance(1_000);
  }
  await sim.waitFor(sim.host.quorate.groups.split(size));
  const [group] = await startRoomLab(sim, 'crash-raft');
  assert(group !== undefined, 'there is no group');
  await sim.waitFor(script(group, sim), labTimeoutMs);
}

function findFirstPage(group: RoomPlayers): string | undefined {
  return group
    .driverOf()
    .listPresent()
    .find((node) => group.driverOf(node).store.read().rank === 0);
}

describe('a lab in a group', () => {
  it('shows the result to a member who reopens their tab afterwards', () =>
    withGroup(3, async (group) => {
      const { facts } = await group.playRound(solve(1));
      await group.gather();
      expect(group.driverOf(String(facts['oldLeader'])).progress).toMatchObject({ phase: 'result', facts });
    }));

  it('gives a group that has finished a free cluster, until it reopens a round', () =>
    withGroup(2, async (group) => {
      const driver = group.driverOf();
      await driver.open(7);
      await driver.startFreeRun();
      await group.until(() => driver.progress.run !== null);
      await group.submit(String(driver.progress.players[1]), 'tea');
      await group.until(() => driver.context.history.listCommitted().length === 3);
      await driver.open(1);
      await group.until(() => driver.cluster.readStatus().run === null);
    }));

  it('stays at a result until every player is ready', () =>
    withGroup(3, async (group) => {
      await group.driverOf().open(2);
      await group.gather();
      const { players } = await group.playRound(solve(2));
      await group.markReady(players.slice(1));
      await group.sleep(10_000);
      expect(group.progress.phase).toBe('result');
      await group.markReady(players.slice(0, 1));
      await group.until(() => group.progress.round === 3);
    }));

  it('can leave a result without a player who is absent', () =>
    withGroup(3, async (group) => {
      await group.playRound(solve(1));
      await group.driverOf().proceed();
      expect(group.progress).toMatchObject({ round: 2, phase: 'predict' });
    }));

  it('repeats a solved round with rotated players', () =>
    withGroup(4, async (group) => {
      await group.driverOf().open(2);
      await group.gather();
      const { players } = await group.playRound(solve(2));
      await group.driverOf().restart();
      await solve(2)(group);
      await group.sleep(10_000);
      expect(group.progress).toMatchObject({
        phase: 'result',
        attempt: 2,
        players: [...players.slice(1), players[0]],
      });
    }));

  it.each([
    ['restart', (driver: LabDriver) => driver.restart(), { round: 1, attempt: 2 }],
    ['skip', (driver: LabDriver) => driver.open(3), { round: 3, phase: 'predict' }],
  ])('keeps a %s that is concurrent with another page’s steps', (_, interrupt, expected) =>
    withGroup(3, async (group) => {
      await group.driverOf().start();
      await group.until(() => group.progress.phase === 'play');
      await group.sleep(1_000);
      const [one, other] = group.progress.players.map((node) => group.driverOf(node));
      assert(one !== undefined && other !== undefined, 'there are too few players');
      const { progress } = other;
      await Promise.all([
        ...[1, 2].map((step) => other.store.record({ ...progress, revision: progress.revision + step })),
        interrupt(one),
      ]);
      await group.sleep(20_000);
      for (const driver of [one, other]) expect(driver.progress).toMatchObject(expected);
    }),
  );

  it('continues after every tab has been closed', () =>
    withGroup(3, async (group) => {
      await group.driverOf().open(5);
      expect(await group.playRound(solve(5))).toMatchObject({ verdict: 'survived', attempt: 1 });
    }));

  it('starts once if every member presses Start at the same time', () =>
    withGroup(3, async (group) => {
      await group.driverOf().open(2);
      await group.gather();
      await Promise.all(
        group
          .driverOf()
          .listPresent()
          .map((node) => group.driverOf(node).start()),
      );
      await solve(2)(group);
      expect(await group.untilResult()).toMatchObject({ isSolved: true, attempt: 1 });
    }));

  it('can start without a member who closed their tab while it was setting up the round', () =>
    withGroup(4, async (group) => {
      await group.driverOf().start();
      await group.until(() => group.driverOf().cluster.readStatus().run !== null);
      const starter = await group.until(() => findFirstPage(group));
      await group.close(starter);
      await group.until(() => group.progress.phase === 'predict');
      expect(group.progress.setback).toEqual({ cause: 'absent' });
      expect((await group.playRound(solve(1))).players).toHaveLength(3);
    }));

  it('gives up a set-up that does not finish, and blames nobody', () =>
    withGroup(4, async (group, sim) => {
      for (const tab of sim.openTabs) loseMessages(tab, 50_000);
      await group.driverOf().start();
      await group.until(() => group.progress.phase === 'predict');
      expect(group.progress.setback).toEqual({ cause: 'timeout' });
      expect((await group.playRound(solve(1))).isSolved).toBe(true);
    }));

  it('records a goal on another page if the first one never does', () =>
    withGroup(4, async (group) => {
      await group.driverOf().open(4);
      await group.driverOf().start();
      await group.untilGoal('split');
      group.driverOf(findFirstPage(group)).store.record = async () => undefined;
      await solve(4)(group);
      expect((await group.untilResult()).isSolved).toBe(true);
    }));

  it('repeats the set-up in the visible tab if the others are hidden meanwhile', () =>
    withGroup(3, async (group, sim) => {
      await group.driverOf().start();
      const first = await group.until(() => group.driverOf().cluster.readStatus().run ?? false);
      const starter = await group.until(() => findFirstPage(group));
      const visible = group.progress.players.find((node) => node !== starter);
      for (const tab of sim.openTabs) tab.setHidden(tab.id !== visible);
      expect((await group.untilGoal('elect')).run).not.toBe(first);
    }));

  it('continues when the leader’s phone sleeps instead of closing its tab', () =>
    withGroup(3, async (group) => {
      await group.driverOf().start();
      const [leader, follower] = await findRoles(group, 'elect', 'leader');
      group.tabOf(leader).freeze();
      await group.until(() => group.driverOf(follower).progress.goal === 'commit');
      expect(group.driverOf(follower).progress.facts['leader']).not.toBe(leader);
    }));

  it('lets a latecomer play from the next round', () =>
    withGroup(3, async (group, sim) => {
      await group.driverOf().open(2);
      await group.gather();
      const late = sim.tab(4).id;
      const first = await group.playRound(async () => {
        sim.tab(4).open();
        await group.until(() => sim.host.room.reachability.isKnown(late));
        await sim.host.quorate.groups.join(1, late);
        await group.reopen(late);
        await solve(2)(group);
      });
      expect(first.players).not.toContain(late);
      await group.gather();
      await group.driverOf().open(3);
      expect((await group.playRound(solve(3))).players).toContain(late);
    }));

  it.each(['member', 'teacher'])('stops the run while a %s has paused', (who) =>
    withGroup(3, async (group, sim) => {
      const { groups } = sim.host.quorate;
      await group.driverOf().start();
      const [leader] = await findRoles(group, 'elect', 'leader');
      await (who === 'teacher' ? groups.setPaused(true) : group.driverOf().context.stage.pause());
      await group.until(() => group.driverOf().cluster.readStatus().paused);
      await group.close(leader);
      await group.sleep(10_000);
      expect(group.progress.goal).toBe('elect');

      await (who === 'teacher' ? groups.setPaused(false) : group.driverOf().context.stage.resume());
      await group.untilGoal('commit');
    }),
  );

  it('follows the teacher’s move once, even during a set-up', () =>
    withGroup(3, async (group, sim) => {
      await group.driverOf().start();
      await sim.host.quorate.groups.moveTo(4);
      await group.until(() => group.progress.round === 4);
      await group.driverOf().open(5);
      await group.sleep(10_000);
      expect(group.progress).toMatchObject({ round: 5, phase: 'predict' });
      expect(group.driverOf().cluster.readStatus().run).toBeNull();
    }));

  it('can restart after a member has recorded a goal that does not exist', () =>
    withGroup(3, async (group) => {
      await group.driverOf().open(2);
      await group.gather();
      const { lab, progress, store } = group.driverOf();
      expect(() => completeGoal(lab, progress, { verdict: 'constructor' })).toThrow('is not one of');
      await store.record({
        ...progress,
        revision: progress.revision + 1,
        phase: 'play',
        goal: 'constructor',
      });
      await group.sleep(3_000);
      await group.driverOf().restart();
      await solve(2)(group);
      expect((await group.untilResult()).isSolved).toBe(true);
    }));

  it('replaces an absent member with a spare node if too few are present', () =>
    withGroup(3, async (group, sim) => {
      await group.driverOf().open(2);
      await group.gather();
      await group.close(sim.tab(3).id);
      await group.until(() => group.driverOf().listPresent().length === 2);
      expect(await group.playRound(solve(2))).toMatchObject({
        verdict: 'committed',
        players: [sim.tab(2).id, sim.tab(1).id],
        spares: [0, 1].map((slot) => sim.tab(1).spares.get(slot)?.id),
      });
    }));
});
