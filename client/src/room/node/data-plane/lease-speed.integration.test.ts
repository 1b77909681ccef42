import { expect, test } from 'vitest';
import { getTabByIndex, tabsExcept, waitForLeader } from '../../../../testing/simulated-room/room-helpers.js';
import { createSimulatedRoom } from '../../../../testing/simulated-room/simulated-room.js';

const path = '/x';

/**
 * Starts a slowed-down cluster, writes the value "old", and then cuts off the leader while it holds a read
 * lease.
 */
async function withSilentLeader() {
  const sim = createSimulatedRoom(4, 1);
  const { quorate } = sim.host;
  const voters = sim.tabs.slice(1);
  const options = { leaseReads: true };
  await sim.waitFor(quorate.start({ protocol: 'multi-paxos', options, voters: voters.map(({ id }) => id) }));
  const leader = waitForLeader(sim, voters);
  const writer = getTabByIndex(tabsExcept(voters, leader), 0);
  await sim.waitFor(writer.quorate.submit({ op: 'put', path, value: 'old' }));
  await sim.waitFor(leader.quorate.submit({ op: 'get', path }));
  await sim.waitFor(quorate.speed.set(1 / 20));
  sim.advance(10_000);
  const { network } = sim;
  network.isCut = (one, other) => one === leader.id || other === leader.id;
  for (const link of network.live)
    if (link.owner === leader.id || link.remote?.owner === leader.id) link.receive = () => undefined;
  const readAfterWrite = async (): Promise<unknown> => {
    await sim.waitFor(writer.quorate.submit({ op: 'put', path, value: 'new' }));
    let outcome: unknown = 'pending';
    const settle = (value: unknown): void => {
      outcome = value;
    };
    leader.quorate.submit({ op: 'get', path }).then(settle, settle);
    sim.advance(1_000);
    await sim.waitFor(writer.quorate.submit({ op: 'get', path }));
    return outcome;
  };
  return { sim, quorate, readAfterWrite };
}

test('speeding up the cluster does not make a partitioned lease holder serve a stale read', async () => {
  const { sim, quorate, readAfterWrite } = await withSilentLeader();
  await sim.waitFor(quorate.speed.set(1));
  expect(await readAfterWrite()).toBe('pending');
});
