import { describe, expect, test } from 'vitest';
import { type Runner, runInOrder } from './seed-pool.js';

/** Creates runners whose seeds finish only when the test calls `end`. */
function manualRunners(count: number) {
  const open = new Map<number, (report: string) => void>();
  const started: number[] = [];
  const runner: Runner<number, string> = (seed) => {
    started.push(seed);
    return new Promise((resolve) => open.set(seed, resolve));
  };
  const runners = Array.from({ length: count }, () => runner);
  const end = (seed: number): void => open.get(seed)?.(`report ${seed}`);
  return { runners, started, end };
}

async function collect(reports: AsyncGenerator<string>): Promise<string[]> {
  const all: string[] = [];
  for await (const report of reports) all.push(report);
  return all;
}

describe('runInOrder', () => {
  test('yields reports in seed order, regardless of which finishes first', async () => {
    const { runners, end } = manualRunners(3);
    const all = collect(runInOrder([1, 2, 3], runners));
    for (const seed of [3, 2, 1]) end(seed);
    expect(await all).toEqual(['report 1', 'report 2', 'report 3']);
  });

  test('runs one seed at a time on each runner', async () => {
    const { runners, started, end } = manualRunners(2);
    const reports = runInOrder([1, 2, 3, 4], runners);
    const first = reports.next();
    expect(started).toEqual([1, 2]);
    end(1);
    await first;
    expect(started).toEqual([1, 2, 3]);
    for (const seed of [2, 3]) end(seed);
    const second = await reports.next();
    expect(second.value).toBe('report 2');
  });

  test('limits how many later seeds it starts while an earlier seed is unfinished', async () => {
    const started: number[] = [];
    const slow = new Promise<number>(() => undefined);
    const runner: Runner<number, number> = async (seed) => {
      started.push(seed);
      return seed === 1 ? slow : seed;
    };
    const seeds = Array.from({ length: 1_000 }, (_, i) => i + 1);
    void runInOrder(seeds, [runner, runner]).next();
    for (let turn = 0; turn < 5_000; turn++) await Promise.resolve();
    expect(started).toHaveLength(64);
  });

  test('does not start later seeds early when there is only one runner', async () => {
    const { runners, started, end } = manualRunners(1);
    const first = runInOrder([1, 2, 3], runners).next();
    end(1);
    expect((await first).value).toBe('report 1');
    expect(started).toEqual([1]);
  });

  test('rejects with the error that a seed runner throws', async () => {
    const broken: Runner<number, string> = async (seed) => {
      if (seed === 2) throw new RangeError('no such seed');
      return `report ${seed}`;
    };
    await expect(collect(runInOrder([1, 2], [broken]))).rejects.toThrow('no such seed');
  });
});
