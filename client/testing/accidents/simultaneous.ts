import { expect } from 'vitest';
import type { LabDriver } from '../../src/activities/lab/driver.js';
import type { LabProgress } from '../../src/api/labs.js';
import { createLinkCutFaults } from '../../src/cluster/state/faults/partition-faults.js';
import type { VirtualTab } from '../simulated-room/virtual-tab.js';
import {
  getLab,
  hasAnswer,
  haveConverged,
  isNotified,
  press,
  type Scenarios,
  seatAtCluster,
  seatAtLab,
} from './setup.js';

/** People who act at the same moment, or on both sides of a partition. */
export const simultaneousActions: Scenarios = {
  'keeps every prediction and takes each step once when all press together': async (seed) => {
    const { room, idle, playUntil, driverOf, between, shuffleStudents } = await seatAtLab(seed);
    type Act = (driver: LabDriver, node: string, seen: LabProgress) => Promise<void>;
    const together = async (tabs: readonly VirtualTab[], act: Act): Promise<void> => {
      for (const tab of tabs) {
        const seen = driverOf(tab).progress;
        room.clock.after(between(0, 100), () => press(() => act(driverOf(tab), tab.id, seen)));
      }
      await idle(4_000);
    };
    const [first, second] = shuffleStudents();
    await together(room.students, (driver, node, seen) => driver.predict(node, 'a', seen));
    await together([first, second], (driver, _, seen) => driver.start(seen));
    await playUntil(({ phase }) => phase === 'result');
    expect(getLab(first).attempt).toBe(1);
    await together(room.students, (driver, node, seen) => driver.markReady(node, seen));
    await idle(4_000);
    expect(haveConverged(room.students)).toBe(true);
    expect(room.students.every((by) => hasAnswer(first, by, 'predict/1'))).toBe(true);
    expect(getLab(first)).toMatchObject({ round: 2, phase: 'predict', solved: [1] });
    expect(room.students.some(isNotified)).toBe(false);
  },

  'applies both a pause and a cut, and one of two changes of protocol': async (seed) => {
    const { room, put, wait, between, shuffleStudents } = await seatAtCluster(
      seed,
      seed % 2 ? 'group' : 'friends',
    );
    const [a, b, c] = shuffleStudents();
    const soon = (action: () => Promise<unknown>) => room.clock.after(between(0, 100), () => press(action));
    soon(() => a.quorate.pause());
    soon(() => b.quorate.faults.set(createLinkCutFaults([b.id], [c.id])));
    await wait(3_000);
    expect([c.room.run?.paused, c.room.run?.faults.length]).toEqual([true, 2]);
    soon(() => a.quorate.groups.restart({ protocol: 'pbft' }));
    soon(() => b.quorate.groups.restart({ protocol: 'zab' }));
    await wait(5_000);
    expect(c.room.run?.protocol).not.toBe('raft');
    expect((await put(c, 'tea')).state).toBe('done');
    await wait(2_000);
    expect(haveConverged(room.students)).toBe(true);
    for (const { quorate } of room.students) expect(quorate.status().appliedIndex).toBeGreaterThan(0);
  },

  'keeps the furthest round and every prediction after both halves of a table have played': async (seed) => {
    const { room, idle, playUntil, driverOf, between, shuffleStudents, pick } = await seatAtLab(seed);
    const step = pick(['deliver', 'crash', 'result']);
    await playUntil(({ goal, phase }) => (goal ?? phase) === step);
    const [a, , c, d] = shuffleStudents();
    room.partition([c, d]);
    const seen: LabProgress[] = [];
    const predictions: { by: VirtualTab; question: string; result: ReturnType<typeof press> }[] = [];
    const act = (by: VirtualTab): void => {
      const driver = driverOf(by);
      const { phase, round } = driver.progress;
      if (phase === 'predict')
        predictions.push({
          by,
          question: `predict/${round}`,
          result: press(() => driver.predict(by.id, 'a')),
        });
      if (phase !== 'setUp')
        press(() => driver[phase === 'result' ? 'proceed' : phase === 'predict' ? 'start' : 'restart']());
    };
    for (let ms = 0; ms < 20_000; ms += 500) {
      for (const tab of [a, c]) if (between(0, 9) === 0) act(tab);
      await idle(500);
      seen.push(...room.students.map(getLab));
    }
    room.partition([]);
    await idle(35_000);
    const { round, solved = [], phase, run } = getLab(a);
    expect(haveConverged(room.students)).toBe(true);
    expect(round).toBeGreaterThanOrEqual(Math.max(...seen.map((each) => each.round)));
    expect(solved).toEqual(expect.arrayContaining(seen.flatMap((each) => each.solved ?? [])));
    if (phase === 'play') expect(a.room.run?.id).toBe(run);
    for (const { by, question, result } of predictions)
      if (result.state === 'done') expect(hasAnswer(a, by, question)).toBe(true);
    await playUntil((progress) => progress.round > round);
  },

  'keeps one half’s new run when the other half has only changed the speed': async (seed) => {
    const { room, put, get, wait, between, shuffleStudents } = await seatAtCluster(seed, 'friends');
    const [a, , c, d] = shuffleStudents();
    await put(a, 'pizza');
    room.partition([c, d]);
    await wait(between(1_000, 5_000));
    press(() => a.quorate.groups.restart());
    for (let i = between(1, 4); i > 0; i--) press(() => c.quorate.speed.set(i % 2 ? 1 : 0.5));
    await wait(6_000);
    const stored = await put(a, 'tea');
    await wait(8_000);
    room.partition([]);
    await wait(35_000);
    expect(haveConverged(room.students)).toBe(true);
    const read = await get(a);
    expect(read).toMatchObject(stored.state === 'done' ? { value: 'tea' } : {});
    expect(read).not.toBeInstanceOf(Error);
    expect(a.room.run?.isAgreementViolated).toBe(false);
  },
};
