import { describe, expect, test } from 'vitest';
import {
  listGroupTabs,
  raftActivity,
  seatLatecomer,
  startGroups,
} from '../../../testing/simulated-room/groups.js';
import { getTabByIndex as at, waitForLeader } from '../../../testing/simulated-room/room-helpers.js';
import { createSimulatedRoom, type SimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import type { VirtualTab } from '../../../testing/simulated-room/virtual-tab.js';
import { initialProgress } from '../../activities/lab/progress.js';

async function startTwoGroups(activity = raftActivity) {
  const sim = createSimulatedRoom(7, 1, { isFast: true });
  const [one = [], two = []] = await startGroups(sim, 3, activity);
  return { sim, one, two, teacher: sim.host.quorate };
}

const lab = { kind: 'lab', id: 'crash-raft' } as const;
const put = (sim: SimulatedRoom, { quorate }: VirtualTab, value: string) =>
  sim.waitFor(quorate.submit({ op: 'put', path: '/lunch', value }));
const get = (sim: SimulatedRoom, { quorate }: VirtualTab) =>
  sim.waitFor(quorate.submit({ op: 'get', path: '/lunch' }));
const runsOf = (tabs: readonly VirtualTab[]) => [...new Set(tabs.map(({ room }) => room.run?.id))];

describe('a group', () => {
  test('pauses, stops and restarts without the host, and leaves the other group alone', async () => {
    const { sim, one, two } = await startTwoGroups();
    const other = at(two, 0).room.run;
    await put(sim, at(two, 0), 'tea');
    sim.host.close();
    await sim.waitFor(at(one, 2).quorate.pause());
    sim.advanceUntil(() => one.every(({ quorate }) => quorate.status().paused));
    await sim.waitFor(at(one, 1).quorate.stop());
    sim.advanceUntil(() => one.every(({ room }) => room.run === null));
    at(one, 0).close();
    await sim.waitFor(at(one, 2).quorate.groups.restart());
    await put(sim, at(one, 2), 'pizza');
    expect(at(two, 0).room.run).toEqual(other);
    expect(await get(sim, at(two, 1))).toMatchObject({ value: 'tea' });
  });

  test('has no power over another group or the room, even if students may do everything', async () => {
    const { sim, one, two, teacher } = await startTwoGroups();
    await sim.waitFor(teacher.setStudentPermissions('everything'));
    sim.advance(500);
    const { quorate } = at(one, 0);
    const victim = at(two, 0);
    await expect(quorate.stop(victim.room.run?.id)).rejects.toMatchObject({ code: 'not-running' });
    for (const call of [
      () => quorate.crash(victim.id),
      () => quorate.groups.stop(),
      () => quorate.groups.merge(),
      () => quorate.groups.setPaused(true),
      () => quorate.groups.join(2),
      () => quorate.stopSignaling(),
      async () => quorate.groups.show(2),
    ])
      await expect(sim.waitFor(call())).rejects.toMatchObject({ code: 'not-host' });
  });

  test('keeps its run and its store when every tab closes', async () => {
    const { sim, one } = await startTwoGroups();
    await put(sim, at(one, 0), 'pizza');
    for (const tab of [...one, sim.host]) tab.close();
    sim.advance(1_000);
    for (const tab of one) tab.open();
    waitForLeader(sim, one);
    expect(await get(sim, at(one, 1))).toMatchObject({ value: 'pizza' });
  });

  test('agrees on one run when all members restart at once', async () => {
    const { sim, one } = await startTwoGroups();
    const before = runsOf(one);
    await sim.waitFor(Promise.all(one.map(({ quorate }) => quorate.groups.restart())));
    sim.advance(1_000);
    expect(runsOf(one)).toHaveLength(1);
    expect(runsOf(one)).not.toEqual(before);
    for (const tab of one) await put(sim, tab, 'pizza');
  });

  test('keeps all simultaneous answers, and only one of several simultaneous steps', async () => {
    const { sim, one } = await startTwoGroups(lab);
    const calls = one.flatMap(({ quorate: { groups }, name }) => [
      groups.answer('lunch', name),
      groups.setLab({ ...initialProgress, revision: 1 }),
    ]);
    await sim.waitFor(Promise.allSettled(calls));
    sim.advance(1_000);
    for (const { quorate } of one) {
      expect(quorate.room().group?.answers).toHaveLength(3);
      expect(quorate.room().group?.lab?.revision).toBe(1);
    }
  });

  test('counts every member’s vote, after the member who opened the poll has closed their tab', async () => {
    const { sim, one } = await startTwoGroups(lab);
    await sim.waitFor(
      at(one, 0).quorate.polls.open({ topic: 'lesson', about: ['step'], choices: ['a', 'b'] }),
    );
    sim.advance(500);
    await sim.waitFor(Promise.all(one.map(({ quorate }, i) => quorate.polls.answer(i % 2))));
    sim.advance(500);
    at(one, 0).close();
    const { quorate } = at(one, 1);
    expect(quorate.room().poll).toMatchObject({ answered: 3, participants: 3, ownAnswer: 1, counts: null });
    await sim.waitFor(quorate.polls.reveal(0));
    expect(quorate.room().poll?.counts?.last).toEqual([2, 1]);
  });

  test('keeps its place in a lesson when a member who missed it has made more changes alone', async () => {
    const { sim, one } = await startTwoGroups({ kind: 'lesson', id: 'leader-election' });
    const [outdated, others] = [at(one, 0), one.slice(1)];
    outdated.close();
    const lesson = { revision: 1, move: 0, step: 2, furthestStep: 2, view: null };
    await sim.waitFor(at(one, 1).quorate.groups.setLesson(lesson));
    sim.advance(500);
    for (const tab of others) tab.close();
    outdated.open();
    sim.advance(3_000);
    for (const choice of ['a', 'b', 'c']) await sim.waitFor(outdated.quorate.groups.answer('lunch', choice));
    for (const tab of others) tab.open();
    sim.advance(3_000);
    for (const { quorate } of one)
      expect(quorate.room()).toMatchObject({
        group: { lesson, answers: [{ choice: 'c' }] },
      });
  });

  test('is coordinated by its first visible member that responds', async () => {
    const { sim, one } = await startTwoGroups(lab);
    const actingMember = () => at(one, 2).quorate.room().group?.actingMember;
    expect(actingMember()).toBe(at(one, 0).id);
    at(one, 0).setHidden(true);
    sim.advanceUntil(() => actingMember() === at(one, 1).id, 1_000);
    at(one, 1).freeze();
    sim.advanceUntil(() => actingMember() === at(one, 2).id, 10_000);
  });

  test.each([1, 2_000])(
    'is not coordinated by a member who returns with a delay of %d ms until it has the progress',
    async (delayMs) => {
      const { sim, one } = await startTwoGroups(lab);
      const first = at(one, 0);
      first.close();
      await sim.waitFor(at(one, 1).quorate.groups.setLab({ ...initialProgress, revision: 1 }));
      sim.advance(100);
      sim.network.latencyMs = () => delayMs;
      first.open();
      sim.advanceUntil(() => first.room.groupSync.actingMember === first.id);
      expect(first.room.info().group?.lab?.revision).toBe(1);
    },
  );

  test('passes its progress to a returning member after the last signer has moved to another group', async () => {
    const { sim, one, teacher } = await startTwoGroups(lab);
    const [absent, moved] = [at(one, 0), at(one, 1)];
    absent.close();
    await sim.waitFor(moved.quorate.groups.setLab({ ...initialProgress, revision: 1 }));
    sim.advance(500);
    await sim.waitFor(teacher.groups.join(2, moved.id));
    sim.advance(3_000);
    absent.open();
    sim.advanceUntil(() => absent.room.info().group?.lab?.revision === 1);
    expect(moved.quorate.room().group).toMatchObject({ number: 2, lab: null });
  });
});

describe('the teacher', () => {
  test('receives each group’s state, also on the projector and after a reload', async () => {
    const { sim, one, two } = await startTwoGroups();
    const projector = sim.openWatcher();
    const view = ({ room }: VirtualTab): string =>
      room.groupReports
        .list()
        .map(
          ({ report, isReporting }) => `${isReporting}: ${report?.members.map((each) => each.availability)}`,
        )
        .join('; ');
    const waitForView = (text: string) =>
      sim.advanceUntil(() => view(sim.host) === text && view(projector) === text, 10_000);
    waitForView('true: up,up,up; true: up,up,up');
    at(one, 0).close();
    at(two, 0).freeze();
    await sim.waitFor(at(one, 2).quorate.crash());
    waitForView('true: closed,up,crashed; true: silent,up,up');
    at(two, 0).thaw();
    for (const tab of one.slice(1)) tab.kill();
    waitForView('false: closed,up,crashed; true: up,up,up');
    sim.host.close();
    sim.host.open();
    waitForView('false: closed,up,crashed; true: up,up,up');
  });

  test('pauses every group, and resumes only those that were running', async () => {
    const { sim, one, two, teacher } = await startTwoGroups();
    const paused = () => [one, two].map((group) => at(group, 2).quorate.status().paused);
    await sim.waitFor(at(two, 0).quorate.pause());
    sim.advance(20_000);
    await sim.waitFor(teacher.groups.setPaused(true));
    sim.advance(200);
    await sim.waitFor(at(one, 0).quorate.resume());
    expect(paused()).toEqual([true, true]);
    await sim.waitFor(teacher.groups.setPaused(false));
    sim.advance(200);
    expect(paused()).toEqual([false, true]);
  });

  test('sees and controls only the group that they have opened', async () => {
    const { sim, one, two, teacher } = await startTwoGroups();
    const leader = waitForLeader(sim, two);
    sim.advance(20_000);
    const traced = () => new Set(teacher.trace().map(({ node }) => node));
    expect(traced().size).toBe(0);
    teacher.groups.show(2);
    sim.advanceUntil(() => teacher.status().leader === leader.id && traced().size === 3, 2_000);
    expect(teacher.status()).toMatchObject({ group: 'Group 2', isMember: false });
    await sim.waitFor(teacher.pause());
    sim.advance(200);
    expect([one, two].map((group) => at(group, 1).quorate.status().paused)).toEqual([false, true]);
    teacher.groups.show();
    expect(teacher.status().run).toBeNull();
    await expect(teacher.start({ protocol: 'raft' })).rejects.toMatchObject({ code: 'already-running' });
  });

  test('can teach a large room from the front after its group work', async () => {
    const sim = createSimulatedRoom(21, 1, { isFast: true });
    await startGroups(sim, 4, lab);
    sim.advance(40_000);
    expect(sim.host.room.reachability.peers.size).toBe(5);
    await sim.waitFor(sim.host.quorate.groups.merge());
    for (const speed of [1 / 2, 1 / 3, 1 / 4, 1 / 5, 1 / 6]) {
      await sim.waitFor(sim.host.quorate.speed.set(speed));
      sim.advanceUntil(() => sim.tabs.every(({ room }) => room.document?.speed === speed), 3_000);
      sim.advance(5_000);
    }
  });
});

describe('seating', () => {
  test('seats a latecomer whom a member confirms, and the group’s next run includes them', async () => {
    const sim = createSimulatedRoom(9, 1, { isFast: true });
    const late = sim.tab(8);
    late.close();
    late.clearStorage();
    sim.advance(1_000);
    const [, two = []] = await startGroups(sim, 4);
    sim.advance(20_000);
    late.open();
    await seatLatecomer(sim, late, 2, at(two, 0));
    sim.advanceUntil(() => late.room.run !== null, 3_000);
    await put(sim, late, 'pizza');
    await sim.waitFor(at(two, 0).quorate.groups.restart());
    expect(at(two, 0).room.run?.voters).toEqual([...two, late].map(({ id }) => id));
  });

  test('counts a student who is still connecting when the teacher presses Start', async () => {
    const sim = createSimulatedRoom(7, 1, { isFast: true });
    const last = sim.tab(6);
    last.close();
    last.clearStorage();
    sim.advance(1_000);
    sim.relay.delayMs = () => 500;
    last.open();
    sim.advance(200);
    expect((await startGroups(sim, 3, lab)).map(({ length }) => length)).toEqual([3, 3]);
  });

  test.each([
    ['dealt', [2]],
    ['choice', [2, 3]],
  ] as const)('keeps %s tables although the phones %j are locked at the start', async (seating, asleep) => {
    const sim = createSimulatedRoom(13, 1, { isFast: true });
    const { groups } = sim.host.quorate;
    const tables = [1, 5, 9].map((first) => sim.tabs.slice(first, first + 4).map(({ id }) => id));
    await sim.waitFor(groups.split(tables, { seating }));
    for (const i of asleep) sim.tab(i).kill();
    sim.advance(60_000);
    await sim.waitFor(groups.start(lab));
    for (const i of asleep) sim.tab(i).open();
    sim.advanceUntil(() => asleep.every((i) => sim.tab(i).room.info().group?.number === 1));
    expect(groups.list().map(({ members }) => members)).toEqual(tables);
  });

  test('lets students choose their own table until the start, and deals the rest', async () => {
    const sim = createSimulatedRoom(7, 1, { isFast: true });
    await sim.waitFor(sim.host.quorate.groups.split(3, { seating: 'choice' }));
    sim.advance(500);
    const join = (tab: number, table: number, node?: string) =>
      sim.waitFor(sim.tab(tab).quorate.groups.join(table, node));
    for (const tab of [1, 3, 5, 2]) await join(tab, 7);
    await join(2, 3);
    await expect(join(2, 3, sim.tab(1).id)).rejects.toMatchObject({ code: 'not-host' });
    await expect(join(2, 0)).rejects.toMatchObject({ code: 'bad-options' });
    await sim.waitFor(sim.host.quorate.groups.start(lab));
    expect(listGroupTabs(sim).map((tabs) => tabs.map((tab) => sim.tabs.indexOf(tab)))).toEqual([
      [2, 4, 6],
      [1, 3, 5],
    ]);
    await expect(join(1, 3)).rejects.toMatchObject({ code: 'not-host' });
  });

  test('makes the host of a study group an ordinary member', async () => {
    const sim = createSimulatedRoom(4, 1, { isFast: true });
    await sim.waitFor(sim.host.quorate.groups.split(6, { includesHost: true }));
    await sim.waitFor(sim.host.quorate.groups.start(raftActivity));
    waitForLeader(sim, sim.tabs);
    sim.host.close();
    sim.advance(500);
    await sim.waitFor(sim.tab(3).quorate.groups.restart());
    await put(sim, sim.tab(3), 'pizza');
  });
});
