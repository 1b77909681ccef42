import { expect } from 'vitest';
import { raftActivity } from '../simulated-room/groups.js';
import type { VirtualTab } from '../simulated-room/virtual-tab.js';
import {
  broadcastLab,
  getLab,
  hasAnswer,
  haveConverged,
  isNotified,
  press,
  required,
  type Scenarios,
  seatAtCluster,
  seatAtLab,
  seatFriends,
  startLab,
} from './setup.js';

/** A friend presses a button while all other phones are locked, and locks theirs before the others continue. */
async function pressAlone(seed: number, action: (tab: VirtualTab) => Promise<unknown>): Promise<void> {
  const { room, put, get, wait, pick, shuffleStudents, wake } = await seatAtCluster(seed, 'friends');
  const [author, ...others] = shuffleStudents();
  const [friend] = others;
  for (const tab of others) room.lock(tab, true);
  await wait(25_000);
  await room.waitFor(action(author));
  await wait(3_000);
  room.lock(author, true);
  await wait(pick([0, 30_000]));
  for (const tab of others) wake(tab);
  await wait(40_000);
  expect((await put(friend, 'tea')).state).toBe('done');
  wake(author);
  await wait(40_000);
  expect(haveConverged(room.students)).toBe(true);
  expect(await get(author)).toMatchObject({ value: 'tea' });
  expect(room.students.filter(isNotified).map(({ name }) => name)).toEqual([author.name]);
}

/** Two friends make a change and lock their phones. The other two, who have missed it, wake twice and do nothing. */
async function pressInPair(seed: number, action: (tab: VirtualTab) => Promise<unknown>): Promise<void> {
  const { room, wait, shuffleStudents, wake } = await seatAtCluster(seed, 'friends');
  const [a, b, c, d] = shuffleStudents();
  const read = ({ room }: VirtualTab) => [room.document?.groupWork?.assignment, room.run?.paused];
  for (const tab of [c, d]) room.lock(tab, true);
  await wait(20_000);
  await room.waitFor(action(a));
  const expected = read(a);
  for (let i = 0; i < 2; i++) {
    for (const tab of room.students) room.lock(tab, true);
    await wait(20_000);
    for (const tab of [c, d]) wake(tab);
    await wait(40_000);
  }
  for (const tab of [a, b]) wake(tab);
  await wait(40_000);
  expect(room.students.map(read)).toEqual(room.students.map(() => expected));
}

/** Phones that sleep while the others continue. */
export const sleepingPhones: Scenarios = {
  'keeps the others’ run when a friend who changed the protocol alone returns': (seed) =>
    pressAlone(seed, ({ quorate }) => quorate.groups.restart({ protocol: 'zab' })),
  'keeps the others’ run when a friend who started a lab alone returns': (seed) => pressAlone(seed, startLab),

  'follows a friend who changed the protocol alone and is still there': async (seed) => {
    const { room, wait, shuffleStudents, wake } = await seatAtCluster(seed, 'friends');
    const [author, ...others] = shuffleStudents();
    for (const tab of others) room.lock(tab, true);
    await wait(25_000);
    await room.waitFor(author.quorate.groups.restart({ protocol: 'zab' }));
    for (const tab of others) wake(tab, 20_000);
    await wait(55_000);
    expect(room.students.map((tab) => tab.room.run?.protocol)).toEqual(['zab', 'zab', 'zab', 'zab']);
  },

  'keeps the lab of two friends when the other two have only woken up in between': (seed) =>
    pressInPair(seed, ({ quorate }) => quorate.groups.start(broadcastLab)),
  'keeps the pause of two friends when the other two have only woken up in between': (seed) =>
    pressInPair(seed, ({ quorate }) => quorate.pause()),

  'keeps the others’ protocol when a newcomer meets only a phone that slept through the change': async (
    seed,
  ) => {
    const { room, latecomers, put, get, wait, shuffleStudents, wake } = await seatAtCluster(
      seed,
      'friends',
      4,
      2,
    );
    const [sleeper, ...others] = shuffleStudents();
    const [friend] = others;
    await room.waitFor(friend.quorate.groups.restart({ protocol: 'pbft' }));
    await wait(2_000);
    room.lock(sleeper, true);
    await room.waitFor(friend.quorate.groups.restart({ protocol: 'raft' }));
    await put(friend, 'tea');
    for (const tab of others) room.lock(tab, true);
    await wait(25_000);
    wake(sleeper, 0);
    for (const newcomer of latecomers) {
      room.students.push(newcomer);
      newcomer.open();
      await wait(20_000);
    }
    for (const tab of others) wake(tab);
    await wait(40_000);
    expect(await get(friend)).toMatchObject({ value: 'tea' });
    expect(friend.quorate.status().voters).toHaveLength(6);
  },

  'obeys its only teacher although no phone responds': async (seed) => {
    const { room } = await seatAtLab(2 * seed + 1);
    for (const tab of room.students) tab.freeze();
    await room.waitFor(room.host.quorate.groups.stop());
    expect(room.host.room.document?.groupWork?.assignment).toBeNull();
  },

  'drops a press whose phone locks before it is signed': async (seed) => {
    const { wait, shuffleStudents } = await seatAtCluster(seed, 'friends');
    const [author, friend] = shuffleStudents();
    const result = press(() => author.quorate.pause());
    author.freeze();
    await wait(15_000);
    author.thaw();
    await wait(10_000);
    expect([result.state, friend.room.run?.paused]).toEqual(['refused', false]);
  },

  'stays in its round when a phone wakes last and presses Start': async (seed) => {
    const { table, room, idle, playUntil, driverOf, between, pick, shuffleStudents } = await seatAtLab(seed);
    const [sleeper, ...others] = shuffleStudents();
    room.lock(sleeper, pick([true, false]));
    table.away.add(sleeper);
    await idle(8_000);
    await playUntil(({ round }) => round === 2);
    await idle(between(20_000, 60_000));
    table.away.delete(sleeper);
    room.unlock(sleeper);
    const driver = driverOf(sleeper);
    const seen = driver.progress;
    room.clock.after(between(0, 2_000), () => press(() => driver.start(seen)));
    for (const tab of others.filter(() => pick([true, false]))) {
      room.clock.after(between(0, 1_000), () => tab.close());
      room.clock.after(between(1_300, 3_000), () => tab.open());
    }
    await idle(35_000);
    expect(haveConverged(room.students)).toBe(true);
    expect(getLab(sleeper)).toMatchObject({ round: 2, solved: [1] });
  },

  'stays in its round when a phone wakes first and replays the previous one': async (seed) => {
    const { table, room, idle, playUntil, driverOf, between, pick, wake } = await seatAtLab(seed);
    await playUntil(({ goal }) => goal === 'crash');
    const sleeper = pick(room.students.filter((tab) => tab.id !== getLab(tab).facts['sender']));
    const others = room.students.filter((tab) => tab !== sleeper);
    room.lock(sleeper, true);
    table.away.add(sleeper);
    await playUntil(({ round }) => round === 2);
    for (const tab of others) press(() => driverOf(tab).predict(tab.id, 'a'));
    await idle(2_000);
    for (const tab of others) room.lock(tab, true);
    await idle(between(30_000, 120_000));
    wake(sleeper, 0);
    for (const action of ['restart', 'start'] as const) {
      await idle(between(4_000, 8_000));
      press(() => driverOf(sleeper)[action]());
    }
    const reached = pick(['broadcast', 'deliver', 'crash']);
    await playUntil(({ goal }) => goal === reached);
    for (const tab of others) wake(tab);
    await idle(40_000);
    expect(haveConverged(room.students)).toBe(true);
    expect(getLab(sleeper)).toMatchObject({ round: 2, solved: [1] });
    expect(others.every((by) => hasAnswer(sleeper, by, 'predict/2'))).toBe(true);
    expect(isNotified(sleeper)).toBe(true);
    if (room.teacher) expect(room.teacher.quorate.groups.list()[0]?.report?.lab?.round).toBe(2);
  },

  'keeps a lab when a friend who slept through it wakes first and uses the controls': async (seed) => {
    const { table, room, playUntil, wait, between, shuffleStudents, pick, wake } = await seatFriends(seed);
    const [sleeper, ...others] = shuffleStudents();
    const [friend] = others;
    room.lock(sleeper, true);
    table.away.add(sleeper);
    await wait(20_000);
    await room.waitFor(startLab(friend));
    await wait(2_000);
    await playUntil(({ round }) => round === 2);
    for (const tab of others) room.lock(tab, true);
    await wait(between(30_000, 120_000));
    wake(sleeper, 0);
    await wait(between(5_000, 20_000));
    const { groups } = sleeper.quorate;
    await room.waitFor(groups.restart());
    for (let i = pick([0, 3]); i > 0; i--)
      await room.waitFor(groups.start(pick([raftActivity, broadcastLab])));
    await wait(between(10_000, 20_000));
    for (const tab of others) wake(tab);
    await wait(40_000);
    expect(haveConverged(room.students)).toBe(true);
    expect(getLab(friend)).toMatchObject({ round: 2, solved: [1] });
    expect(room.students.filter(isNotified).map(({ name }) => name)).toEqual([sleeper.name]);
  },

  'continues a run with the disk of a phone that had replaced that run alone': async (seed) => {
    const { room, put, get, wait, shuffleStudents, wake } = await seatAtCluster(
      seed,
      seed % 2 ? 'group' : 'friends',
    );
    const [sleeper, ...others] = shuffleStudents();
    const [friend, , absent] = others;
    await put(friend, 'tea');
    const run = friend.room.run?.id;
    room.lock(sleeper, true);
    await room.waitFor(friend.quorate.speed.set(0.5));
    for (const tab of others) room.lock(tab, true);
    await wait(40_000);
    wake(sleeper, 0);
    await wait(5_000);
    for (let i = 0; i < 3; i++) await room.waitFor(sleeper.quorate.groups.restart());
    await wait(10_000);
    for (const tab of others) wake(tab);
    await wait(40_000);
    expect([sleeper.room.run?.id, isNotified(sleeper)]).toEqual([run, true]);
    // The quorum now needs the sleeper's vote.
    absent.close();
    expect(await get(sleeper)).toMatchObject({ value: 'tea' });
  },

  'returns to a co-host’s activity after a stale teacher has appointed another co-host': async (seed) => {
    const { room, wait, wake } = await seatAtCluster(seed, 'group');
    const [teacher, coHost, next] = [room.host, required(room.students[0]), required(room.students[1])];
    room.lock(teacher, true);
    await room.waitFor(coHost.quorate.groups.start(broadcastLab));
    await wait(5_000);
    const { serial } = required(coHost.room.document?.groupWork?.assignment);
    await room.waitFor(coHost.quorate.groups.answer('lunch', 'tea'));
    await wait(1_000);
    for (const tab of room.students) room.lock(tab, true);
    await wait(40_000);
    wake(teacher, 0);
    await wait(5_000);
    await room.waitFor(teacher.quorate.members.appoint(next.id));
    for (const tab of room.students) wake(tab);
    await wait(40_000);
    expect(haveConverged(room.students)).toBe(true);
    expect([teacher.room.document?.groupWork?.assignment?.serial, next.room.isSigner]).toEqual([
      serial,
      true,
    ]);
    expect(hasAnswer(next, coHost, 'lunch')).toBe(true);
  },
};
