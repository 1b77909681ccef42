import { expect, it } from 'vitest';
import { parseFault } from '../../faults/index.js';
import { Scheduler } from '../../util/index.js';
import { ClockFaults } from './clock-faults.js';
import { ClusterClock } from './cluster-clock.js';

it.each([
  ['a', 0.5],
  ['*', 0.5],
  ['b', 1],
])('a clock fault for %s leaves the clock of node a at rate %d', (node, rate) => {
  const clock = new ClusterClock(new Scheduler().clock(() => true));
  new ClockFaults('a', clock).replace([{ id: 'f', fault: parseFault({ kind: 'clock', node, rate: 0.5 }) }]);
  expect(clock.speed).toBe(rate);
});
