import { expect, test } from 'vitest';
import { getTabByIndex, tabsExcept, waitForLeader } from '../../../../testing/simulated-room/room-helpers.js';
import { createSimulatedRoom } from '../../../../testing/simulated-room/simulated-room.js';

test.each([
  ['raft', {}],
  ['multi-paxos', {}],
  ['multi-paxos', { leaseReads: false }],
  ['zab', {}],
])('%s with %j: a follower whose phone wakes up does not depose the leader', async (protocol, options) => {
  const sim = createSimulatedRoom(3, 1, { isFast: true });
  const { quorate } = sim.host;
  await sim.waitFor(quorate.start({ protocol, options }));
  const leader = waitForLeader(sim, sim.tabs);
  await sim.waitFor(quorate.speed.set(1 / 40));
  const { epoch } = leader.quorate.status();
  const follower = getTabByIndex(tabsExcept(sim.tabs, leader), 1);
  // At this speed an election timeout lasts 6 to 12 s.
  for (const sleepMs of [1_000, 3_000, 5_000, 8_000, 15_000, 30_000, 60_000]) {
    sim.advance(5_100);
    follower.freeze();
    sim.advance(sleepMs);
    follower.thaw();
  }
  sim.advance(10_000);
  expect(leader.quorate.status()).toMatchObject({ leader: leader.id, epoch });
});

test('pbft: a backup whose phone locks while a request is pending stays in the view', async () => {
  const sim = createSimulatedRoom(4, 1, { isFast: true });
  const { quorate } = sim.host;
  await sim.waitFor(quorate.start({ protocol: 'pbft', options: { fastViewChanges: true } }));
  const backup = getTabByIndex(tabsExcept(sim.tabs, waitForLeader(sim, sim.tabs)), 1);
  await sim.waitFor(quorate.speed.set(1 / 20));
  const write = backup.quorate.submit({ op: 'put', path: '/a', value: 1 });
  // At this speed the backup starts its view timer after 1 s, and has prepared the request after 1.5 s.
  sim.advance(1_250);
  backup.freeze();
  sim.advance(10_000);
  backup.thaw();
  await sim.waitFor(write);
  sim.advance(10_000);
  expect(backup.quorate.status().epoch).toBe(0);
});
