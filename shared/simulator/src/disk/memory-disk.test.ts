// @module-tag seeded

import { DiskError, type EncodedDiskOp } from '@quorate/runtime';
import { type DiskUnderTest, diskConformanceTests } from '@quorate/runtime/testing/disk-conformance.js';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createMemoryDisk, type MemoryDisk, type MemoryDiskOptions } from './memory-disk.js';

/**
 * Creates a `MemoryDisk` for the shared disk test suite. It uses the real event loop, because the test cases
 * await the disk's callbacks.
 */
async function makeDisk(): Promise<DiskUnderTest> {
  const disk = createMemoryDisk({ schedule: (_afterMs, callback) => void setImmediate(callback) });
  return {
    start: async () => {
      disk.crash();
      return disk;
    },
    kill: async () => disk.crash(),
    failNextWrite: async () => disk.failNext(),
    stats: async () => disk.stats(),
  };
}

describe('MemoryDisk conformance', () => {
  for (const { name, run } of diskConformanceTests) it(name, () => run(makeDisk));
});

/** Creates a disk on a virtual clock that the test advances. */
function virtual(options: Partial<MemoryDiskOptions> = {}): {
  disk: MemoryDisk;
  run: (untilMs: number) => void;
} {
  const timers: { atMs: number; callback: () => void }[] = [];
  let nowMs = 0;
  const disk = createMemoryDisk({
    schedule: (afterMs, callback) => void timers.push({ atMs: nowMs + afterMs, callback }),
    ...options,
  });
  const run = (untilMs: number): void => {
    for (;;) {
      const next = timers.findIndex(({ atMs }) => atMs <= untilMs);
      if (next < 0) break;
      const [timer] = timers.splice(next, 1);
      if (timer === undefined) break;
      nowMs = Math.max(nowMs, timer.atMs);
      timer.callback();
    }
    nowMs = untilMs;
  };
  return { disk, run };
}

const ignore = (): undefined => undefined;
const entry = (index: number): EncodedDiskOp => ({ kind: 'append', index, value: Uint8Array.of(index) });

function lastIndex(disk: MemoryDisk, run: (untilMs: number) => void, untilMs: number): number {
  let last = -1;
  disk.open('a', (_error, { log }) => {
    last = log.at(-1)?.index ?? 0;
  });
  run(untilMs);
  return last;
}

describe('MemoryDisk under faults', () => {
  it('completes a lone write after one flush and groups later writes into the next', () => {
    const { disk, run } = virtual({ flushMs: () => 5 });
    const completed: number[] = [];
    disk.open('a', ignore);
    run(0);
    for (const index of [1, 2, 3]) disk.write('a', [entry(index)], () => completed.push(index));
    expect(disk.pendingWrites).toBe(1);
    run(4);
    expect(completed).toEqual([]);
    run(5);
    expect(completed).toEqual([1]);
    run(7);
    disk.write('a', [entry(4)], () => completed.push(4));
    run(12);
    expect(completed).toEqual([1, 2, 3]);
    run(15);
    expect(completed).toEqual([1, 2, 3, 4]);
    expect(disk.stats().flushes).toBe(3);
  });

  it('loses incomplete writes on a crash and never calls their callbacks', () => {
    const { disk, run } = virtual({ flushMs: () => 5 });
    const completed: number[] = [];
    disk.open('a', ignore);
    run(0);
    for (const index of [1, 2]) disk.write('a', [entry(index)], () => completed.push(index));
    run(5);
    disk.crash();
    run(50);
    expect(completed).toEqual([1]);
    expect(lastIndex(disk, run, 50)).toBe(1);
  });

  it('keeps the requested number of unacknowledged writes after a crash', () => {
    const { disk, run } = virtual({ flushMs: () => 5 });
    disk.open('a', ignore);
    run(0);
    for (const index of [1, 2, 3, 4]) disk.write('a', [entry(index)], ignore);
    run(5);
    expect(disk.pendingWrites).toBe(3);
    disk.crash(2);
    expect(lastIndex(disk, run, 10)).toBe(3);
  });

  it('fails the next flush after `failNext()`, and works again after a crash and restart', () => {
    const { disk, run } = virtual();
    const errors: (string | null)[] = [];
    const note = (error: Error | null): void => {
      errors.push(error instanceof DiskError ? error.code : null);
    };
    disk.open('a', note);
    run(0);
    disk.failNext();
    disk.write('a', [entry(1)], note);
    disk.write('a', [entry(2)], note);
    run(1);
    expect(errors).toEqual([null, 'io', 'broken']);
    disk.crash();
    expect(lastIndex(disk, run, 2)).toBe(0);
  });

  it('can store part of a flush that it reports as failed', () => {
    const { disk, run } = virtual({ flushMs: () => 5 });
    disk.open('a', ignore);
    run(0);
    for (const index of [1, 2, 3, 4]) disk.write('a', [entry(index)], ignore);
    run(5);
    disk.failNext(2);
    run(10);
    disk.crash();
    expect(lastIndex(disk, run, 20)).toBe(3);
  });

  it('completes the next flush normally if the injected failure was cancelled', () => {
    const { disk, run } = virtual();
    disk.open('a', ignore);
    run(0);
    disk.failNext();
    disk.cancelFailure();
    disk.write('a', [entry(1)], ignore);
    run(1);
    disk.crash();
    expect(lastIndex(disk, run, 2)).toBe(1);
  });

  it('keeps all completed writes plus a prefix of the rest after any crash', () => {
    const action = fc.oneof(
      fc.record({ type: fc.constant('write' as const) }),
      fc.record({ type: fc.constant('wait' as const), ms: fc.nat(12) }),
      fc.record({ type: fc.constant('crash' as const), survivingWrites: fc.nat(3) }),
      fc.record({ type: fc.constant('fail' as const), survivingWrites: fc.nat(3) }),
    );
    fc.assert(
      fc.property(fc.array(action, { maxLength: 40 }), (actions) => {
        const { disk, run } = virtual({ flushMs: () => 5 });
        let nowMs = 0;
        let written = 0;
        let completed = 0;
        const reopen = (): void => {
          nowMs += 1;
          const found = lastIndex(disk, run, nowMs);
          expect(found).toBeGreaterThanOrEqual(completed);
          expect(found).toBeLessThanOrEqual(written);
          written = found;
          completed = found;
        };
        reopen();
        for (const next of actions) {
          if (next.type === 'write') {
            written += 1;
            const index = written;
            disk.write('a', [entry(index)], (error) => {
              if (error === null) completed = index;
            });
          } else if (next.type === 'wait') {
            nowMs += next.ms;
            run(nowMs);
          } else if (next.type === 'fail') disk.failNext(next.survivingWrites);
          else {
            disk.crash(next.survivingWrites);
            reopen();
          }
        }
        disk.crash();
        reopen();
      }),
    );
  });

  it('is empty after a simulated loss of the disk', () => {
    const { disk, run } = virtual();
    disk.open('a', ignore);
    disk.write('a', [entry(1)], ignore);
    run(1);
    disk.lose();
    expect(lastIndex(disk, run, 2)).toBe(0);
  });
});
