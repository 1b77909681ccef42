import { expect, test } from 'vitest';
import { SimulatedRoom } from '../../../../testing/simulated-room/simulated-room.js';
import { describeUnreachable } from './describe-unreachable.js';

test.each([
  ['another student', false, 'although other tabs are connected'],
  ['only the teacher’s extra tab', true, 'this Wi-Fi may isolate devices'],
])('explains a member that never links while %s is linked', (_, isExtra, advice) => {
  const sim = new SimulatedRoom(3, 3, { names: ['Kim', 'Ada', 'Eve'] });
  sim.tab(1).isExtra = isExtra;
  sim.network.isCut = (...ends) => ends.includes(sim.tab(2).id);
  for (const tab of sim.tabs) tab.open();
  sim.advanceUntil(() => sim.host.room.info().unreachable.includes('Eve'));
  expect(describeUnreachable(sim.host.quorate.room())).toContain(advice);
});
