import { expect, test, vi } from 'vitest';
import { createSimulatedRoom } from '../../../../testing/simulated-room/simulated-room.js';
import { ReceivingReplica } from '../../state/replication/receiving-replica.js';

test('a paused node that misses a resume still reports the next pause', async () => {
  const sim = createSimulatedRoom(3, 1, { isFast: true });
  const { quorate, room } = sim.host;
  room.trace.setScope('run');
  await sim.waitFor(quorate.start({ protocol: 'raft' }));
  await sim.waitFor(quorate.pause());
  sim.advance(2_000);
  const { traceCursor } = quorate.status();

  const ignoreVersions = vi.spyOn(ReceivingReplica.prototype, 'offer').mockReturnValue();
  try {
    await sim.waitFor(quorate.resume());
    sim.advance(100);
  } finally {
    ignoreVersions.mockRestore();
  }
  await sim.waitFor(quorate.pause());
  sim.advance(2_000);
  const reports = quorate.trace(traceCursor).filter((event) => 'paused' in event && event.paused);
  expect(new Set(reports.map(({ node }) => node)).size).toBe(3);
});

test('in a large room, a pause reaches the voters at once although all other tabs are asleep', async () => {
  const sim = createSimulatedRoom(10, 1, { maxFullMeshTabs: 3, isFast: true });
  const { quorate, mesh } = sim.host;
  sim.advance(20_000);
  const students = sim.tabs.slice(1);
  const voters = students.filter(({ id }) => !mesh.links().has(id)).slice(0, 3);
  await sim.waitFor(quorate.start({ protocol: 'raft', voters: voters.map(({ id }) => id) }));
  sim.advanceUntil(() => quorate.status().leader !== null);
  for (const tab of students) if (!voters.includes(tab)) tab.freeze();
  await sim.waitFor(quorate.pause());
  sim.advance(50);
  expect(voters.map(({ room }) => room.run?.paused)).toEqual([true, true, true]);
});
