import type { TraceEvent } from '@quorate/shared/trace';
import { expect, test } from 'vitest';
import { ObservedRuns } from './observed-runs.js';

/** Returns a state event in which `node` leads `run`. */
function leads(run: string, node: string, epoch: number): TraceEvent {
  return {
    node,
    incarnation: 1,
    seq: 1,
    count: 1,
    run,
    instance: 'server',
    clock: 1,
    atMs: 1,
    wallMs: 1,
    type: 'state',
    observation: {
      role: 'leader',
      epoch,
      leader: node,
      firstIndex: 1,
      lastIndex: epoch,
      commitIndex: epoch,
      appliedIndex: epoch,
      logEpochs: [],
      detail: {},
    },
    timers: {},
  };
}

test('the observed state of each run is kept separate, and is discarded when the run stops', () => {
  const observed = new ObservedRuns('b', () => true);
  observed.addEvents([leads('one', 'a', 9), leads('two', 'b', 2), leads('three', 'c', 5)], ['one', 'two']);
  expect(observed.of('one')?.clusterStatus(null)).toMatchObject({ leader: 'a', epoch: 9 });
  expect(observed.of('two')?.clusterStatus(null)).toMatchObject({ leader: 'b', epoch: 2 });
  expect(observed.of('one')?.ownStatus().role).toBeNull();
  expect(observed.of('two')?.ownStatus().role).toBe('leader');
  expect(observed.of('three')).toBeNull();
  observed.forgetOwn();
  expect(observed.of('two')?.ownStatus().role).toBeNull();
  observed.addEvents([], ['two']);
  expect(observed.of('one')).toBeNull();
  expect(observed.of('two')?.clusterStatus(null).leader).toBe('b');
});
