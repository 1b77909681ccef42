import { DiskError } from '@quorate/runtime';
import { Scheduler } from '@quorate/runtime/util';
import { createMemoryDisk } from '@quorate/simulator';
import { expect, test } from 'vitest';
import { EndedRuns } from './ended-runs.js';

test('remembers the newest 1,024 ended runs across a restart', () => {
  const time = new Scheduler();
  const disk = createMemoryDisk({ schedule: (afterMs, callback) => time.schedule(afterMs, callback) });
  const fail = (error: Error) => expect.fail(error.message);
  const load = (): EndedRuns => {
    const loaded: EndedRuns[] = [];
    EndedRuns.load(disk, fail, (ended) => loaded.push(ended));
    while (time.runNext(0));
    return loaded[0] ?? expect.fail('the disk did not answer');
  };
  const ended = load();
  expect(ended.has('pbft-1-a')).toBe(false);
  ended.add('pbft-1-a');
  ended.add('pbft-2-b');
  const again = load();
  expect([again.has('pbft-1-a'), again.has('pbft-2-b'), again.has('pbft-3-c')]).toEqual([true, true, false]);
  for (let i = 0; i < 1_023; i += 1) again.add(`raft-${i}`);
  const last = load();
  expect([last.has('pbft-1-a'), last.has('pbft-2-b'), last.has('raft-1022')]).toEqual([false, true, true]);
});

test('reports a failure to record an ended run', () => {
  const time = new Scheduler();
  const error = new DiskError('io', 'the storage is full');
  let refusal: DiskError | null = null;
  const disk = createMemoryDisk({
    schedule: (afterMs, callback) => time.schedule(afterMs, callback),
    refusal: () => refusal,
  });
  const failures: Error[] = [];
  EndedRuns.load(
    disk,
    (failure) => failures.push(failure),
    (ended) => {
      refusal = error;
      ended.add('pbft-1-a');
    },
  );
  while (time.runNext(0));
  expect(failures).toEqual([error]);
});
