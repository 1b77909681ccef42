import { expect, test } from 'vitest';
import { SimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import { describeUnreachable } from './LinkingPage.js';

test.each([
  ['another student', false, 'although other tabs are connected'],
  ['only the teacher’s spare node', true, 'this Wi-Fi may isolate devices'],
])('explains a member that never links while %s is linked', async (_, isSpare, advice) => {
  const sim = new SimulatedRoom(3, 3, { names: ['Kim', 'Ada', 'Eve'], hasSpares: true });
  sim.network.isCut = (...ends) => ends.includes(sim.tab(2).id);
  for (const tab of sim.tabs) if (!isSpare || tab.name !== 'Ada') tab.open();
  sim.advance(1_000);
  if (isSpare) await sim.waitFor(sim.host.quorate.provideSpares(1));
  sim.advanceUntil(() => sim.host.room.info().unreachable.includes('Eve'));
  expect(describeUnreachable(sim.host.quorate.room())).toContain(advice);
});
