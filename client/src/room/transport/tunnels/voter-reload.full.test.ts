import { expect, test } from 'vitest';
import { SimulatedRoom } from '../../../../testing/simulated-room/simulated-room.js';

/** Returns how long the slowest client's command takes after the three voters have reloaded their pages. */
async function measureRecoveryMs(tabs: number, seed: number): Promise<number> {
  const sim = new SimulatedRoom(tabs, seed, { isFast: true });
  for (const tab of sim.tabs) {
    tab.open();
    sim.advance(300);
  }
  sim.advance(20_000);
  const [voters, clients] = [sim.tabs.slice(1, 4), sim.tabs.slice(4)];
  await sim.waitFor(sim.host.quorate.speed.set(1 / 10));
  await sim.waitFor(sim.host.quorate.start({ protocol: 'raft', voters: voters.map(({ id }) => id) }));
  sim.advance(6_000);
  const submitAll = () =>
    sim.waitFor(
      Promise.all(clients.map(({ quorate }) => quorate.submit({ op: 'put', path: '/a', value: 1 }))),
      200_000,
    );
  await submitAll();
  for (const tab of voters) {
    tab.close();
    tab.open();
  }
  const startMs = sim.clock.now();
  await submitAll();
  return Math.round(sim.clock.now() - startMs);
}

test.each([1, 2])(
  'after the voters reload, a large room recovers within 6 s of a full mesh (seed %i)',
  async (seed) => {
    const fullMeshMs = await measureRecoveryMs(8, seed);
    expect(await measureRecoveryMs(16, seed)).toBeLessThan(fullMeshMs + 6_000);
  },
);
