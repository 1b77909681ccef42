import { nextFloat, seedRandom } from '@quorate/protocols/core';
import { expect, test } from 'vitest';
import { createSimulatedRoom } from '../../testing/simulated-room/simulated-room.js';

/** Starts a protocol on a fast network, which then slows down to round trips of about 260 ms. */
async function startAndSlowDown(protocol: string) {
  const sim = createSimulatedRoom(4, 1);
  await sim.waitFor(sim.host.quorate.start({ protocol }));
  sim.advance(3_000);
  const readScale = (): number | undefined => sim.host.quorate.status().nodes[sim.host.id]?.timeoutScale;
  expect(readScale()).toBeUndefined();
  const random = seedRandom(1, 'wifi');
  sim.network.latencyMs = () => 50 - 80 * Math.log(1 - nextFloat(random));
  sim.advance(10_000);
  return { sim, readScale };
}

test.each(['raft', 'multi-paxos', 'zab', 'pbft'])(
  '%s settles on a network that has become slow, and keeps its leader when the network recovers',
  async (protocol) => {
    const { sim, readScale } = await startAndSlowDown(protocol);
    const { epoch } = sim.host.quorate.status();
    for (let value = 0; value < 20; value++)
      await sim.waitFor(sim.tab(value % 4).quorate.submit({ op: 'put', path: '/a', value }), 3_000);
    expect(readScale()).toBeGreaterThan(2);
    sim.network.latencyMs = () => 1;
    sim.advanceUntil(() => readScale() === undefined);
    expect(sim.host.quorate.status().epoch).toBe(epoch);
  },
);

test('a follower that restarts on a slow network does not depose the leader', async () => {
  const { sim } = await startAndSlowDown('raft');
  sim.advance(20_000);
  const { epoch, leader } = sim.host.quorate.status();
  const { quorate } = sim.tab(sim.tab(1).id === leader ? 2 : 1);
  for (let i = 0; i < 5; i++) {
    await sim.waitFor(quorate.crash());
    sim.advance(2_000);
    await sim.waitFor(quorate.restart());
    sim.advance(3_000);
  }
  expect(sim.host.quorate.status().epoch).toBe(epoch);
});

test('does not lengthen timeouts that slow motion has already lengthened', async () => {
  const { sim, readScale } = await startAndSlowDown('raft');
  await sim.waitFor(sim.host.quorate.speed.set(1 / 20));
  sim.advance(1_000);
  expect(readScale()).toBeUndefined();
});

test('does not lengthen timeouts for an injected delay', async () => {
  const sim = createSimulatedRoom(3, 1);
  const { quorate } = sim.host;
  await sim.waitFor(quorate.start({ protocol: 'raft' }));
  await sim.waitFor(quorate.faults.add({ kind: 'delay', from: '*', to: '*', ms: 200 }));
  sim.advance(10_000);
  expect(quorate.status().nodes[sim.host.id]).not.toHaveProperty('timeoutScale');
});
