import { expect, test } from 'vitest';
import { createSimulatedRoom } from '../simulated-room/simulated-room.js';
import type { ActionLog, RecordedAction } from './action-log.js';
import { ReplayCheckpoints } from './replay-checkpoints.js';

const clearFaults: RecordedAction = { atMs: 30_000, action: 'clearFaults', args: [] };
const first: ActionLog = { actions: [], nowMs: 100_000 };

function createCheckpoints() {
  const begun = { count: 0 };
  const createRoom = () => {
    begun.count += 1;
    return createSimulatedRoom(1, 1);
  };
  const checkpoints = new ReplayCheckpoints(createRoom, { maxCount: 4, minGapMs: 10_000 });
  const advanceFully = async (log: ActionLog): Promise<void> => {
    while (await checkpoints.advance(log));
  };
  /**
   * Removes all checkpoints that belong to this action log's history, and returns their virtual times in
   * whole seconds.
   */
  const takeTimes = (log: ActionLog): readonly number[] => {
    const simulation = checkpoints.take(log, log);
    return simulation === null ? [] : [...takeTimes(log), Math.round(simulation.nowMs / 1_000)];
  };
  return { checkpoints, advanceFully, takeTimes, begun };
}

test('spaces replay checkpoints evenly, and uses fewer for a short action log', async () => {
  const long = createCheckpoints();
  await long.advanceFully(first);
  expect(long.takeTimes(first)).toEqual([20, 40, 60, 80]);
  const short = createCheckpoints();
  await short.advanceFully({ actions: [], nowMs: 25_000 });
  expect(short.takeTimes(first)).toEqual([5, 15]);
});

test('keeps the existing replay checkpoints when the user switches to a shorter branch of the simulation', async () => {
  const { advanceFully, takeTimes, begun } = createCheckpoints();
  await advanceFully(first);
  await advanceFully({ actions: [clearFaults], nowMs: 35_000 });
  expect(begun.count).toBe(4);
  expect(takeTimes(first)).toEqual([20, 40, 60, 80]);
});

test('creates checkpoints as a branch gets longer, without exceeding the maximum number of checkpoints', async () => {
  const { advanceFully, takeTimes } = createCheckpoints();
  const branch = { actions: [clearFaults], nowMs: 55_000 };
  await advanceFully(first);
  await advanceFully(branch);
  expect(takeTimes(branch)).toEqual([15, 35]);
  expect(takeTimes(first)).toEqual([60, 80]);
});

test('recreates the replay checkpoints that rewinding has consumed', async () => {
  const [whole, half] = [createCheckpoints(), createCheckpoints()];
  for (const { checkpoints, advanceFully } of [whole, half]) {
    await advanceFully(first);
    for (const nowMs of [90_000, 50_000]) checkpoints.take({ actions: [], nowMs }, first);
  }
  await whole.advanceFully(first);
  expect(whole.takeTimes(first)).toEqual([20, 40, 60, 80]);
  for (let piece = 0; piece < 300; piece += 1) await half.checkpoints.advance(first);
  const places = [...half.takeTimes(first), 100];
  expect(Math.max(...places.map((place, i) => place - (places[i - 1] ?? 0)))).toBeLessThan(40);
});

test('returns only a checkpoint from before the point where two action logs diverge', async () => {
  const { checkpoints, advanceFully } = createCheckpoints();
  await advanceFully(first);
  expect(checkpoints.take(first, { actions: [clearFaults], nowMs: 100_000 })?.nowMs).toBeLessThan(
    clearFaults.atMs,
  );
});
