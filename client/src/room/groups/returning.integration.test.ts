import { expect, test } from 'vitest';
import { listGroupTabs, raftActivity, startGroups } from '../../../testing/simulated-room/groups.js';
import { createSimulatedRoom, type SimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import type { VirtualTab } from '../../../testing/simulated-room/virtual-tab.js';

function leave(sim: SimulatedRoom, tab: VirtualTab): void {
  tab.room.leave();
  sim.advance(200);
  tab.close();
  sim.advance(2_000);
}

test('every student sees a co-host who returns while groups work', async () => {
  const sim = createSimulatedRoom(8, 1, { isFast: true });
  const coHost = sim.tab(7);
  await sim.waitFor(sim.host.quorate.members.appoint(coHost.id));
  leave(sim, coHost);
  await startGroups(sim, 3);
  sim.advance(15_000);
  coHost.open();
  sim.advance(20_000);
  for (const { quorate } of sim.tabs)
    expect(quorate.room().tabs.find(({ id }) => id === coHost.id)?.presence).toBe('here');
});

test.each([7, 19])('new groups in a room of %i include a student who has left and returned', async (size) => {
  const sim = createSimulatedRoom(size, 1, { isFast: true });
  const { groups } = sim.host.quorate;
  const tables = await startGroups(sim, 3, { kind: 'lab', id: 'crash-raft' });
  const student = sim.tab(size - 1);
  sim.advance(1_000);
  await groups.show(tables.findIndex((tabs) => tabs.includes(student)) + 1);
  sim.advance(2_000);
  leave(sim, student);
  await groups.show(1);
  sim.advance(15_000);
  student.open();
  sim.advance(15_000);
  sim.network.latencyMs = () => 20;
  sim.relay.delayMs = () => 30;
  await sim.waitFor(groups.merge());
  await sim.waitFor(groups.split(3));
  await sim.waitFor(groups.start(raftActivity));
  sim.advance(15_000);
  expect(
    listGroupTabs(sim)
      .flat()
      .map(({ id }) => id),
  ).toContain(student.id);
});
