import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { simulatedRoomCode } from '../simulated-room/simulated-room.js';
import { SimulatedConnection } from './simulated-connection.js';

beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

test("gives the user's tab the name that they chose, and gives no simulated tab the same name", async () => {
  const app = new SimulatedConnection(4);
  const [kept] = await app.storedIdentities();
  await app.join(simulatedRoomCode, kept?.name ?? '');
  const tabs = app.room.info.value?.tabs ?? [];
  expect(tabs.map(({ name, self, host }) => [name, self, host])).toEqual([
    ['Jun', false, true],
    ['민지 Minji', false, false],
    ['Ada', true, false],
    ['Tomás', false, false],
  ]);
});

test('displays trace events on the simulated room’s clock, which follows real time', async () => {
  const app = new SimulatedConnection(3);
  const late: number[] = [];
  // An idle node sends its trace once a second.
  const idleLate: number[] = [];
  app.cluster.onTrace((events) => {
    for (const { wallMs, isIdle } of events) (isIdle ? idleLate : late).push(app.cluster.nowMs() - wallMs);
  });
  await app.host('Ada');
  await app.sim.waitFor(app.quorate.start({ protocol: 'raft' }));
  vi.advanceTimersByTime(5_000);
  expect(late.length).toBeGreaterThan(100);
  expect(Math.min(...late, ...idleLate)).toBeGreaterThanOrEqual(0);
  expect(Math.max(...late)).toBeLessThan(1_000);
  expect(Math.max(...idleLate)).toBeLessThan(2_000);
  await app.sim.waitFor(app.quorate.endRoom());
  vi.advanceTimersByTime(100);
  expect(app.page.value).toBe('error');
  expect(app.problem.value).toMatchObject({ code: 'ended', atMs: expect.any(Number) });
});
