import { expect, test } from 'vitest';
import { virtualClass } from '../solo/virtual-class.js';
import { Branches } from './branches.js';
import { readWays, writeWays } from './ways.js';

const begin = () => virtualClass(3, 1);

/** Runs Raft with three tabs, crashes the third tab and then commits a command. */
async function played(followers = 0) {
  const branches = new Branches(begin, { most: followers, gapMinMs: 0 });
  await branches.enter({ deeds: [], nowMs: 0 });
  const { play } = branches;
  if (play === null) throw new Error('expected a simulation');
  const { quorate } = play;
  const pass = async (call: Promise<unknown>): Promise<void> => {
    await Promise.all([call, play.pass(3_000)]);
  };
  await pass(quorate.start({ protocol: 'raft' }));
  const beforeMs = play.nowMs;
  await pass(quorate.crash(play.lesson.tab(2).id));
  await pass(quorate.submit({ op: 'put', path: '/lunch', value: 'pizza' }));
  return { branches, play, beforeMs };
}

const third = ({ play }: Branches) => play?.quorate.room().tabs.find(({ name }) => name === 'tab 3')?.lab;
const length = ({ play }: Branches) => play?.quorate.status().commitIndex ?? 0;

test('a new branch starts paused at the chosen time and is identified by its first change', async () => {
  const { branches, play, beforeMs } = await played(2);
  while (await branches.follow());
  await branches.goOnFrom(beforeMs);
  expect(branches.play).not.toBe(play);
  expect(branches.play?.quorate.status().paused).toBe(true);
  expect(third(branches)).toBe('running');
  const [first, second] = branches.all;
  expect(branches.all).toMatchObject([{ from: null }, { from: first?.id }]);
  expect(second && branches.changeOf(second)).toBeNull();
  const crashed = branches.play?.quorate.crash();
  await Promise.all([crashed, branches.play?.pass(1_000)]);
  expect(second && branches.changeOf(second)).toMatchObject({ action: 'crash' });
  // The parent branch is unchanged.
  await branches.show(first?.id ?? 0);
  expect(branches.play).toBe(play);
  expect(third(branches)).toBe('crashed');
  expect(branches.all).toHaveLength(2);
});

test('undo reverts the latest change, and leaveOut omits an earlier one while keeping later actions', async () => {
  const { branches, play } = await played();
  const before = length(branches);
  await branches.undo();
  expect(length(branches)).toBeLessThan(before);
  expect(third(branches)).toBe('crashed');
  await branches.undo();
  expect(third(branches)).toBe('running');
  // Branches without changes of their own are not kept.
  expect(branches.all).toMatchObject([{ id: 1 }, { from: 1 }]);
  await branches.show(1);
  expect(branches.all).toHaveLength(1);
  const crash = play.deeds.find(({ action }) => action === 'crash');
  if (crash === undefined) throw new Error('expected a crash action');
  await branches.leaveOut(crash);
  expect(third(branches)).toBe('running');
  expect(length(branches)).toBe(before);
  const [, without] = branches.all;
  expect(without && branches.changeOf(without)).toBe(crash);
});

test('evicts the simulations of old branches and replays them when they are shown again', async () => {
  const { branches, beforeMs } = await played();
  for (let i = 0; i < 5; i += 1) {
    await branches.goOnFrom(beforeMs);
    const said = branches.play?.quorate.submit({ op: 'put', path: '/lunch', value: i });
    await Promise.all([branches.play?.quorate.resume(), said, branches.play?.pass(2_000)]);
    await branches.show(1);
  }
  const [, old, ...others] = branches.all;
  expect(others).toHaveLength(4);
  expect(old).toMatchObject({ play: null });
  const change = old && branches.changeOf(old);
  expect(change).toMatchObject({ action: 'submit', given: [{ value: 0 }] });
  await branches.show(old?.id ?? 0);
  expect(branches.play?.deeds).toContain(change);
  expect(branches.play?.quorate.status().paused).toBe(true);
});

test('reports replay progress and stops when the listener returns "stop"', async () => {
  const { play, beforeMs } = await played();
  const shares: number[] = [];
  const branches = new Branches(begin, { most: 0, gapMinMs: 0 }, async (share) => {
    shares.push(share);
    return share > 0.2 ? 'stop' : undefined;
  });
  await branches.enter(play);
  expect(shares).toEqual([0, expect.closeTo(1 / 9), expect.closeTo(2 / 9), 1]);
  expect(branches.play?.nowMs).toBeLessThan(beforeMs);
  expect(branches.play?.deeds).toEqual(play.deeds.slice(0, 1));
});

test('a branch that was running keeps running after a reload', async () => {
  const { branches, beforeMs } = await played();
  await branches.goOnFrom(beforeMs);
  const play = branches.play ?? expect.fail();
  await Promise.all([play.quorate.resume(), play.quorate.crash(), play.pass(1_000)]);
  const loaded = new Branches(begin, { most: 0, gapMinMs: 0 });
  await loaded.enter(play, readWays(writeWays(branches.all, branches.current)));
  expect([loaded.play?.quorate.status().paused, loaded.play?.nowMs]).toEqual([false, play.nowMs]);
});

test('undo and leaveOut remove both directions of a link cut made by one gesture', async () => {
  const { branches, play } = await played();
  const [from = '', to = ''] = play.lesson.tabs.map(({ id }) => id);
  const { faults } = play.quorate;
  const cuts = [faults.add({ kind: 'cut', from, to }), faults.add({ kind: 'cut', from: to, to: from })];
  await Promise.all([...cuts, play.pass(1_000)]);
  const faultsNow = () => branches.play?.lesson.host.room.run?.faults;
  await branches.undo();
  expect(faultsNow()).toEqual([]);
  await branches.show(1);
  await branches.leaveOut(play.deeds.find(({ action }) => action === 'faults.add') ?? expect.fail());
  expect(faultsNow()).toEqual([]);
});
