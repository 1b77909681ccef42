import { afterEach, expect, test, vi } from 'vitest';
import { createSimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import { createLinkCutFaults } from '../../cluster/state/faults/partition-faults.js';

const put = { op: 'put', path: '/a', value: 1 } as const;

afterEach(() => vi.restoreAllMocks());

async function startSlowRun(protocol: string, size: number) {
  const sim = createSimulatedRoom(size, 1, { isFast: true });
  const { quorate } = sim.host;
  await sim.waitFor(quorate.speed.set(1 / 20));
  await sim.waitFor(quorate.start({ protocol, voters: sim.tabs.map(({ id }) => id) }));
  return { sim, quorate, warn: vi.spyOn(console, 'warn').mockReturnValue() };
}

test.each([
  ['raft', 3],
  ['paxos', 3],
  // Three of five are a majority, but not a Byzantine quorum.
  ['pbft', 5],
])('a request without a quorum under %s says so in real time', async (protocol, size) => {
  const { sim, quorate, warn } = await startSlowRun(protocol, size);
  for (const tab of sim.tabs.slice(-2)) tab.close();
  const result: Promise<unknown> = protocol === 'paxos' ? quorate.propose('tea') : quorate.submit(put);
  sim.advance(5_000);
  expect(warn).toHaveBeenCalledWith(expect.stringContaining('There is no quorum'));
  await expect(sim.waitFor(result, 60_000)).rejects.toMatchObject({ code: 'timeout' });
});

test('a partitioned request says so, and the screens get its result after the network heals', async () => {
  const { sim, quorate, warn } = await startSlowRun('raft', 3);
  for (const fault of createLinkCutFaults([sim.host.id], ['*'])) await sim.waitFor(quorate.faults.add(fault));
  const fromScreen = quorate.client.submit(put);
  await expect(sim.waitFor(quorate.submit(put), 65_000)).rejects.toThrow('cannot reach a quorum');
  expect(warn).toHaveBeenCalledOnce();
  await sim.waitFor(quorate.clearFaults());
  await sim.waitFor(quorate.speed.set(1));
  expect(await sim.waitFor(fromScreen)).toMatchObject({ ok: true });
});
