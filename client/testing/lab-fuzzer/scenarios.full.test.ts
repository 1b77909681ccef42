import { assert } from '@quorate/protocols/core';
import { describe, expect, it } from 'vitest';
import { without } from '../../src/activities/stage/nodes.js';
import { requireControl } from '../../src/cluster/cluster.js';
import { loseStorage } from './accidents.js';
import { Checker } from './checker.js';
import { seatTable } from './fuzz-lab.js';
import { playMove } from './moves.js';
import type { Attendance } from './phone-room.js';
import { Students } from './students.js';
import { turnMs } from './table.js';

const broadcastLab = 'get-the-message-through';

/** Plays a round as far as a goal or phase. The checker compares every page with the oracle throughout. */
async function playTo(id: string, round: number, step: string, size = 3, attendance?: Attendance) {
  const table = await seatTable(id, size, 1, attendance);
  const [checker, students] = [new Checker(table), new Students(table)];
  const pageOf = (node?: string) =>
    (node === undefined ? table.pages[0] : table.findPage(node)) ?? expect.fail('no page');
  const getStep = (): string | undefined => {
    const progress = table.pages[0]?.driver.progress;
    return progress?.verdict ?? progress?.goal ?? progress?.phase;
  };
  const wait = async (ms: number): Promise<void> => {
    for (let left = ms; left > 0; left -= turnMs) {
      checker.checkPages();
      await table.turn();
    }
  };
  const playUntil = async (wanted: string): Promise<void> => {
    while (getStep() !== wanted) {
      assert(!table.pages[0]?.driver.progress.verdict, `the round ended with ${getStep()}`);
      students.play();
      await wait(turnMs);
    }
  };
  const lockFor = async (ms: number, ...nodes: readonly string[]): Promise<void> => {
    const tabs = nodes.map((node) => pageOf(node).tab);
    for (const tab of tabs) table.room.lock(tab);
    await wait(ms);
    for (const tab of tabs) table.room.unlock(tab);
    await wait(5_000);
  };
  await wait(turnMs);
  await table.room.waitFor(pageOf().driver.open(round));
  await playUntil(step);
  const { players, facts } = pageOf().driver.progress;
  /** The leader or the sender. */
  const main = String(facts['leader'] ?? facts['sender'] ?? players[0]);
  const others = without(players, main);
  const control = requireControl(pageOf().driver.cluster);
  return {
    table,
    room: table.room,
    control,
    facts,
    main,
    others,
    other: String(others[0]),
    pageOf,
    getStep,
    wait,
    playUntil,
    lockFor,
  };
}

describe('a locked phone', () => {
  it.each([
    ['crash-raft', 1, 'elect', 'other', 'elected'],
    ['crash-raft', 4, 'split', 'main', 'overwritten'],
    [broadcastLab, 1, 'broadcast', 'main', 'partial'],
    [broadcastLab, 1, 'crash', 'main', 'partial'],
  ] as const)('does not decide %s, round %i, at the goal "%s"', async (id, round, goal, role, verdict) => {
    const group = await playTo(id, round, goal);
    await group.lockFor(30_000, group[role]);
    expect(group.getStep()).toBe(goal);
    await group.playUntil(verdict);
  });

  it('does not decide a round if it is unlocked 5 s after the teacher resumes', async () => {
    const { room, main, other, others, pageOf, lockFor, wait, getStep, playUntil } = await playTo(
      'crash-raft',
      1,
      'elect',
    );
    const slow = pageOf(other).tab;
    await room.waitFor(room.host.quorate.groups.setPaused(true));
    await wait(1_000);
    room.lock(slow);
    await lockFor(55_000, main, ...without(others, other));
    await room.waitFor(room.host.quorate.groups.setPaused(false));
    await wait(5_000);
    room.unlock(slow);
    await wait(3_000);
    expect(getStep()).toBe('elect');
    await playUntil('elected');
  });

  it('does not undo a round that was solved without it, if it is unlocked first and the others reload', async () => {
    const { table, room, main, others, facts, pageOf, wait } = await playTo(broadcastLab, 1, 'crash');
    const { tab, driver } = pageOf(without(others, String(facts['reached']))[0]);
    room.lock(tab, true);
    await wait(20_000);
    table.act(() => pageOf(main).tab.quorate.crash(main));
    await wait(5_000);
    for (const each of room.students) room.lock(each, true);
    await wait(300_000);
    room.unlock(tab);
    await wait(20_000);
    table.act(() => driver.restart());
    await wait(2_000);
    table.act(() => driver.start());
    await wait(8_000);
    for (const each of room.students.filter(({ isFrozen }) => isFrozen)) {
      each.kill();
      each.open();
    }
    // The pages receive the other version before they have loaded the lab.
    room.advance(5_000);
    for (const each of room.students) each.setHidden(false);
    await wait(20_000);
    expect(driver.progress.verdicts[0]).toBe('partial');
  });

  it('keeps a lease on a slowed clock', async () => {
    const { main, others, lockFor, playUntil } = await playTo('agree-with-paxos', 5, 'write');
    await lockFor(300_000, main, ...others);
    await playUntil('stale');
  });

  it('does not keep the only other member of a study group from continuing', async () => {
    const { room, pageOf, wait, getStep } = await playTo('crash-raft', 1, 'predict', 2, {
      isStudyGroup: true,
    });
    room.host.setHidden(true);
    room.advance(20);
    room.lock(room.host);
    await wait(6_000);
    await room.waitFor(pageOf().driver.start());
    await wait(10_000);
    expect(getStep()).toBe('elect');
  });

  it('is not called down if it reloaded while the observer was locked too', async () => {
    const { room, main, other, pageOf, wait, lockFor } = await playTo(broadcastLab, 1, 'crash');
    const { tab } = pageOf(other);
    room.clock.after(1_000, () => tab.close());
    room.clock.after(2_000, () => tab.open());
    room.clock.after(8_000, () => room.lock(tab));
    await lockFor(30_000, main);
    await wait(25_000);
    const { goal, context } = pageOf(main).driver;
    expect(goal?.remark?.(context)).toBe(false);
  });

  it('still counts as missed by a broadcast', async () => {
    const { main, others, facts, pageOf, lockFor } = await playTo(broadcastLab, 1, 'crash');
    const missed = without(others, String(facts['reached']));
    pageOf(main).tab.close();
    await lockFor(30_000, ...missed);
    expect(pageOf().driver.progress).toMatchObject({ verdict: 'partial', facts: { missed } });
  });

  it('does not count as crashed when every node has to crash', async () => {
    const { table, main, others, pageOf, lockFor, getStep, playUntil } = await playTo(
      'crash-raft',
      5,
      'closeAll',
    );
    for (const node of others) pageOf(node).tab.close();
    playMove(table, {});
    await lockFor(30_000, main);
    expect(getStep()).toBe('closeAll');
    await playUntil('survived');
  });

  it.each([
    [1, 'partial'],
    [2, 'relayed'],
  ])(
    'does not change the verdict of broadcast round %i after it has released the copies',
    async (round, verdict) => {
      const { table, room, main, pageOf, wait, playUntil } = await playTo(broadcastLab, round, 'crash');
      const { tab, driver } = pageOf(main);
      const { record } = driver.store;
      driver.store.record = async (next) => (next.goal === 'crash' ? record(next) : room.lock(tab));
      table.act(() => tab.quorate.crash(main));
      await wait(10_000);
      expect(tab.isFrozen).toBe(true);
      await playUntil(verdict);
    },
  );
});

it.each([
  [0, 5_500],
  [1, 6_000],
  [2, 7_500],
])('can force an election after the traffic of seat %i has stalled for %i ms', async (seat, ms) => {
  const { room, main, others, pageOf, wait, playUntil } = await playTo('crash-raft', 1, 'elect');
  room.stall(pageOf([main, ...others.toReversed()][seat]).tab, ms);
  await wait(20_000);
  await playUntil('elected');
  expect(pageOf().driver.progress.attempt).toBe(1);
});

it('passes a solved round on once the links are back after a partition', async () => {
  const { room, main, others, facts, pageOf, wait } = await playTo(broadcastLab, 1, 'crash');
  const { tab, driver } = pageOf(without(others, String(facts['reached']))[0]);
  room.partition([tab]);
  await room.waitFor(pageOf(main).tab.quorate.crash(main));
  await wait(40_000);
  expect(driver.progress.verdicts).toEqual([]);
  room.partition([]);
  await wait(30_000);
  expect(driver.progress.verdicts[0]).toBe('partial');
});

it('does not ask for more crashes on a page without a link to the node that has vanished', async () => {
  const { table, room, main, other, others, pageOf, wait } = await playTo('crash-raft', 3, 'survive', 4);
  const { tab, driver } = pageOf(others[1]);
  room.network.isCut = (...ends) => ends.includes(tab.id) && ends.includes(other);
  room.dropLinks(tab);
  await wait(3_000);
  playMove(table, { submit: 'pizza', at: main });
  await wait(3_000);
  const { goal, context } = pageOf(main).driver;
  expect(goal?.remark?.(context)).toMatchObject({ name: 'tooFew' });
  pageOf(other).tab.kill();
  await wait(8_000);
  expect(driver.goal?.remark?.(driver.context)).toBe(false);
});

it('counts a crash without a goodbye only once the group has confirmed it', async () => {
  const { room, main, pageOf, wait, getStep } = await playTo(broadcastLab, 1, 'crash');
  pageOf(main).tab.kill();
  await wait(40_000);
  expect([getStep(), pageOf().driver.listUnconfirmed()]).toEqual(['crash', [main]]);
  await room.waitFor(pageOf().driver.confirmCrash(main));
  await wait(5_000);
  expect(getStep()).toBe('partial');
});

it('does not count a reload during the set-up as the crash of a node', async () => {
  const { table, room, other, pageOf, wait, playUntil, getStep } = await playTo('crash-raft', 5, 'setUp');
  const { tab } = pageOf(other);
  while (tab.quorate.status().nodes[other]?.observation.epoch !== 1) await room.advanceWithPromises(20);
  await room.advanceWithPromises(20);
  tab.close();
  tab.open();
  await playUntil('closeAll');
  for (const node of without(table.oracle.servers, other)) pageOf(node).tab.close();
  await wait(8_000);
  expect(getStep()).toBe('closeAll');
});

it('does not count an election during the set-up as the forced one', async () => {
  const { table, main, other, pageOf, wait, playUntil, getStep } = await playTo('crash-raft', 1, 'setUp');
  const control = requireControl(pageOf(main).driver.cluster);
  const broadcast = control.broadcast.bind(control);
  control.broadcast = async (...request) => {
    await control.transferLeadership(other);
    await broadcast(...request);
  };
  await playUntil('elect');
  await wait(2_000);
  expect([getStep(), table.oracle.leader]).toEqual(['elect', other]);
});

it('ignores the broadcast of a latecomer, whose copies are not held', async () => {
  const { table, other, pageOf, wait, getStep } = await playTo(broadcastLab, 1, 'broadcast');
  const { tab } = pageOf(other);
  loseStorage(table, tab);
  while (table.away.size > 0) await wait(3_000);
  playMove(table, { submit: 'tea', at: tab.id });
  await wait(3_000);
  tab.close();
  await wait(3_000);
  expect(getStep()).toBe('broadcast');
});

describe('a wrong move', () => {
  it('solves the election if it transfers the leadership', async () => {
    const { room, control, other, playUntil } = await playTo('crash-raft', 1, 'elect');
    await room.waitFor(control.transferLeadership(other));
    await playUntil('elected');
  });

  it('ends the search for the limit if it removes a voter', async () => {
    const { room, control, main, others, playUntil } = await playTo('crash-raft', 3, 'survive', 4);
    await room.waitFor(control.reconfigure([main, ...others.slice(1)]));
    await playUntil('reconfigured');
  });

  it('is not a submission if a node that is cut off reloads or requests the leadership', async () => {
    const { table, other, pageOf, wait, getStep } = await playTo(broadcastLab, 5, 'isolate');
    playMove(table, { submit: 'tea', at: other });
    await wait(10_000);
    playMove(table, { cut: [other] });
    await wait(20_000);
    const { tab } = pageOf(other);
    tab.close();
    tab.open();
    await wait(5_000);
    table.act(() => tab.quorate.transferLeadership(other));
    await wait(5_000);
    expect(getStep()).toBe('isolate');
  });
});
