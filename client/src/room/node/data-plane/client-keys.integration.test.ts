import { afterEach, expect, test, vi } from 'vitest';
import { SimulatedRoom } from '../../../../testing/simulated-room/simulated-room.js';

afterEach(() => vi.restoreAllMocks());

/** Starts PBFT. Then `eve` joins and sends requests to only one replica, and no record of her reaches the others. */
async function startWithHiddenClient(target: number) {
  const sim = new SimulatedRoom(5, 1, { isFast: true });
  const [replicas, eve] = [sim.tabs.slice(0, 4), sim.tab(4)];
  for (const tab of replicas) tab.open();
  sim.advance(1_000);
  await sim.waitFor(sim.host.quorate.start({ protocol: 'pbft', voters: replicas.map(({ id }) => id) }));
  await sim.waitFor(sim.host.quorate.speed.set(1));
  await sim.waitFor(sim.host.quorate.broadcast('pizza'));
  const contact = sim.tab(target);
  sim.network.isCut = (...ends) => ends.includes(eve.id) && !ends.includes(contact.id);
  const send = contact.mesh.send.bind(contact.mesh);
  const hiding = vi
    .spyOn(contact.mesh, 'send')
    .mockImplementation((to, lane, frame) =>
      lane === 'control' && to !== eve.id ? 'sent' : send(to, lane, frame),
    );
  eve.ignoresRemoval = true;
  eve.open();
  sim.advanceUntil(() => eve.room.run !== null);
  const readLogs = () =>
    replicas.map(({ id, quorate }) => quorate.status().nodes[id]?.observation ?? expect.fail());
  return { sim, eve, hiding, readLogs };
}

test.each([
  ['the primary', 0],
  ['a backup', 1],
])('a request from a client that only %s knows commits without a view change', async (_, target) => {
  const { sim, eve, readLogs } = await startWithHiddenClient(target);
  sim.advance(500);
  const before = readLogs()[0]?.commitIndex ?? expect.fail();
  void Promise.allSettled([eve.quorate.broadcast('broccoli')]);
  sim.advance(4_000);
  expect(sim.tab(2).quorate.room().tabs).toHaveLength(4);
  for (const { commitIndex } of readLogs()) expect(commitIndex).toBeGreaterThan(before);
  await sim.waitFor(sim.tab(2).quorate.broadcast('tea'), 500);
  expect(readLogs().map(({ epoch }) => epoch)).toEqual([0, 0, 0, 0]);
});

test('a request whose client is removed before the backups verify it commits without a view change', async () => {
  const { sim, eve, hiding, readLogs } = await startWithHiddenClient(0);
  const { host } = sim;
  const held: Parameters<typeof host.mesh.send>[] = [];
  hiding.mockRestore();
  sim.advance(500);
  const before = readLogs()[0]?.commitIndex ?? expect.fail();
  const send = host.mesh.send.bind(host.mesh);
  const holding = vi.spyOn(host.mesh, 'send').mockImplementation((...frame) => {
    if (frame[1] !== 'protocol') return send(...frame);
    held.push(frame);
    return 'sent';
  });
  void Promise.allSettled([eve.quorate.broadcast('broccoli')]);
  sim.advanceUntil(() => held.some(([, , frame]) => new TextDecoder().decode(frame).includes('prePrepare')));
  await sim.waitFor(host.quorate.members.remove(eve.id));
  sim.advance(100);
  holding.mockRestore();
  for (const frame of held) send(...frame);
  sim.advance(3_000);
  for (const { commitIndex } of readLogs()) expect(commitIndex).toBeGreaterThan(before);
  expect(readLogs().map(({ epoch }) => epoch)).toEqual([0, 0, 0, 0]);
});
