import { expect } from 'vitest';
import { raftActivity } from '../simulated-room/groups.js';
import type { VirtualTab } from '../simulated-room/virtual-tab.js';
import {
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

const isSeated = (tab: VirtualTab): boolean => tab.isOpen && tab.quorate.status().group !== null;

/** Two newcomers arrive after the founder has gone. If `isApart`, each meets only one co-host, and if `isGone`, the first of those never returns. */
async function seatNewcomers(seed: number, isApart: boolean, isGone = false): Promise<void> {
  const { room, latecomers, put, wait, between, wake } = await seatAtCluster(seed, 'friends', 3, 2);
  const [b, c] = [required(room.students[1]), required(room.students[2])];
  const [d, e] = [required(latecomers[0]), required(latecomers[1])];
  room.host.close();
  room.students.push(d, e);
  const arrive = async (...tabs: readonly VirtualTab[]): Promise<void> => {
    for (const tab of tabs) room.clock.after(between(0, 300), () => tab.open());
    for (let i = 0; i < 10 && !tabs.every(isSeated); i++) await wait(3_000);
    await wait(3_000);
  };
  if (isApart) {
    room.lock(c, true);
    await wait(20_000);
    await arrive(d);
    for (const tab of [b, d]) room.lock(tab, true);
    await wait(20_000);
    room.unlock(c);
    await arrive(e);
  } else await arrive(d, e);
  expect([d, e].every(isSeated)).toBe(true);
  const returning = isGone ? [d] : [b, d];
  if (isApart) for (const tab of returning) wake(tab, 5_000, true);
  await wait(35_000);
  expect([d, e].every(isSeated)).toBe(true);
  press(() => c.quorate.groups.restart());
  await wait(5_000);
  expect(haveConverged([...returning, c, e])).toBe(true);
  expect((await put(c, 'tea')).state).toBe('done');
}

/** Facts whose author reloads or closes their tab. */
export const reloadingAuthors: Scenarios = {
  'keeps a prediction made during a stall and before a reload': async (seed) => {
    const { room, idle, wait, driverOf, between, shuffleStudents } = await seatAtLab(seed);
    const [author, ...others] = shuffleStudents();
    room.stall(author, between(3_000, 6_000));
    const answer = press(() => driverOf(author).predict(author.id, 'a'));
    for (const tab of others)
      room.clock.after(between(0, 10_000), () => press(() => driverOf(tab).predict(tab.id, 'b')));
    await wait(between(1_000, 2_500));
    author.kill();
    await wait(1_000);
    author.open();
    await idle(30_000);
    expect([answer.state, haveConverged(room.students), isNotified(author)]).toEqual(['done', true, false]);
    expect(room.students.every((by) => hasAnswer(author, by, 'predict/1'))).toBe(true);
  },

  'restores the answer of an author who never returns': async (seed) => {
    const { room, wait, shuffleStudents } = await seatAtCluster(seed, seed % 2 ? 'group' : 'friends');
    const [author, neighbour, c, d] = shuffleStudents();
    room.partition([c, d]);
    await room.waitFor(author.quorate.groups.answer('lunch', 'tea'));
    await room.waitFor(c.quorate.speed.set(0.5));
    await wait(2_000);
    author.close();
    room.partition([]);
    await wait(35_000);
    expect(haveConverged([neighbour, c, d])).toBe(true);
    expect(hasAnswer(c, author, 'lunch')).toBe(true);
  },

  'solves a round although the page that records its verdict stalls and reloads': async (seed) => {
    const { table, room, idle, playUntil, between, shuffleStudents } = await seatAtLab(seed);
    let hasStruck = false;
    table.recordListeners.push(({ tab }, next) => {
      if (next.verdict === null || hasStruck) return;
      hasStruck = true;
      room.stall(tab, 5_000);
      const afterMs = between(50, 3_000);
      room.clock.after(afterMs, () => tab.kill());
      room.clock.after(afterMs + 1_000, () => tab.open());
    });
    await playUntil(() => hasStruck);
    await idle(30_000);
    expect(haveConverged(room.students)).toBe(true);
    expect(getLab(shuffleStudents()[0]).solved).toEqual([1]);
  },

  'reports a round that was solved while the teacher’s tab was closed': async (seed) => {
    const { room, idle, playUntil, pick } = await seatAtLab(2 * seed + 1);
    room.host[pick(['close', 'kill'] as const)]();
    await playUntil(({ round }) => round === 2);
    room.host.open();
    await idle(20_000);
    expect(room.host.quorate.groups.list()[0]?.report?.lab).toMatchObject({ round: 2, solved: [1] });
  },

  'keeps the solved rounds of a lab that is ended and started again, also for a friend who missed them':
    async (seed) => {
      const { table, room, playUntil, wait, shuffleStudents, wake } = await seatFriends(seed);
      const [a, b, sleeper] = shuffleStudents();
      room.lock(sleeper, true);
      table.away.add(sleeper);
      await wait(20_000);
      await room.waitFor(startLab(a));
      await wait(2_000);
      await playUntil(({ round }) => round === 2);
      await room.waitFor(a.quorate.groups.start(raftActivity));
      await wait(3_000);
      for (const tab of room.students) wake(tab, 0, true);
      await wait(10_000);
      await room.waitFor(startLab(b));
      // The periodic repair signs the inherited rounds.
      await wait(8_000);
      for (const tab of room.students) expect(getLab(tab).solved).toEqual([1]);
    },

  'seats two newcomers who arrive together without the founder': (seed) => seatNewcomers(seed, false),
  'keeps the seats that two co-hosts gave while the other slept': (seed) => seatNewcomers(seed, true),
  'keeps a seat although the co-host who gave it never returns': (seed) => seatNewcomers(seed, true, true),

  'does not return a student to a seat that another teacher has changed since': async (seed) => {
    const { room, wait, wake } = await seatAtCluster(seed, 'group');
    const [teacher, coHost] = [room.host, required(room.students[0])];
    const [moved, removed] = [required(room.students[1]), required(room.students[2])];
    const others = room.tabs.filter((tab) => tab !== coHost);
    room.lock(coHost, true);
    await room.waitFor(teacher.quorate.groups.join(3, moved.id));
    await room.waitFor(teacher.quorate.members.remove(removed.id));
    await wait(1_000);
    for (const tab of others) room.lock(tab, true);
    await wait(40_000);
    wake(coHost, 0);
    await wait(5_000);
    for (const { id } of [moved, removed]) await room.waitFor(coHost.quorate.groups.join(2, id));
    for (const word of ['a', 'b', 'c']) await room.waitFor(coHost.quorate.hideWord(word));
    wake(coHost, 0, true);
    for (const tab of others) if (tab !== removed) wake(tab);
    await wait(40_000);
    expect(teacher.room.document?.hiddenWords).toEqual(['a', 'b', 'c']);
    const groups = teacher.room.document?.groupWork?.groups ?? [];
    const seatOf = ({ id }: VirtualTab) => groups.find(({ members }) => members.includes(id))?.number;
    expect([seatOf(moved), seatOf(removed), isNotified(coHost)]).toEqual([3, undefined, true]);
  },
};
