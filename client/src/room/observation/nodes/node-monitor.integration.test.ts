import { expect, test } from 'vitest';
import { waitForLeader } from '../../../../testing/simulated-room/room-helpers.js';
import { createSimulatedRoom } from '../../../../testing/simulated-room/simulated-room.js';
import type { VirtualTab } from '../../../../testing/simulated-room/virtual-tab.js';

async function start(protocol: string) {
  const sim = createSimulatedRoom(4, 1);
  await sim.waitFor(sim.host.quorate.start({ protocol }));
  const leader = waitForLeader(sim, sim.tabs);
  return { sim, leader, others: sim.tabs.filter((tab) => tab !== leader) };
}

function readKind({ room }: VirtualTab, { id }: VirtualTab) {
  return room.nodes.read(room.runInView?.id).get(id)?.kind;
}

test.each(['raft', 'zab', 'multi-paxos'])(
  'the tab of a crashed %s leader names the new leader in its status',
  async (protocol) => {
    const { sim, leader, others } = await start(protocol);
    await sim.waitFor(leader.quorate.crash());
    const successor = waitForLeader(sim, others);
    sim.advance(1_000);
    expect(leader.quorate.status()).toMatchObject({ running: false, role: null, leader: successor.id });
  },
);

test('a page that wakes up names no leader until the others have reported again', async () => {
  const { sim, leader, others } = await start('raft');
  const [phone = leader] = others;
  phone.freeze();
  sim.advance(6_000);
  phone.thaw();
  expect([readKind(phone, leader), readKind(phone, phone)]).toEqual(['unknown', 'up']);
  expect(phone.quorate.status().leader).toBeNull();
  sim.advanceUntil(() => sim.tabs.every((tab) => readKind(phone, tab) === 'up'), 6_000);
});

test('a responding voter whose reports never arrive is unknown, and then silent', async () => {
  const sim = createSimulatedRoom(4, 1);
  const [{ host }, mute] = [sim, sim.tab(1)];
  mute.room.trace.publishSummary = () => undefined;
  await sim.waitFor(host.quorate.start({ protocol: 'raft' }));
  sim.advance(9_000);
  expect(readKind(host, mute)).toBe('unknown');
  sim.advance(3_000);
  expect(readKind(host, mute)).toBe('silent');
  mute.close();
  sim.advance(1_000);
  expect(readKind(host, mute)).toBe('crashed');
});

test('the time for which a page was suspended does not count as waiting for a report', async () => {
  const { sim, leader, others } = await start('raft');
  const [phone = leader] = others;
  leader.room.trace.publishSummary = leader.room.trace.repeatSummary = () => undefined;
  leader.room.trace.addOwnChunk = () => undefined;
  sim.advance(2_000);
  for (const awakeMs of [200, 3_000]) {
    phone.freeze();
    sim.advance(9_000);
    phone.thaw();
    sim.advance(awakeMs);
  }
  expect(readKind(phone, leader)).toBe('unknown');
});

test('the time for which a run was secret does not count as waiting for a report', async () => {
  const sim = createSimulatedRoom(4, 1);
  const [{ host }, slow] = [sim, sim.tab(1)];
  slow.room.trace.publishSummary = () => undefined;
  await sim.waitFor(host.quorate.start({ protocol: 'raft' }));
  const id = await sim.waitFor(host.quorate.breakpoints.add({ action: 'hold', on: { event: 'report' } }));
  sim.advance(15_000);
  await sim.waitFor(host.quorate.breakpoints.remove(id));
  sim.advance(3_000);
  expect(readKind(host, slow)).toBe('unknown');
});

test('a non-voter that has vanished is silent again soon after the page becomes visible', async () => {
  const sim = createSimulatedRoom(4, 1);
  const [{ host }, other] = [sim, sim.tab(3)];
  await sim.waitFor(
    host.quorate.start({ protocol: 'gossip', voters: sim.tabs.slice(0, 3).map(({ id }) => id) }),
  );
  sim.advanceUntil(() => readKind(host, other) === 'up', 6_000);
  other.kill();
  sim.advance(60_000);
  host.setHidden(false);
  sim.advance(3_100);
  expect(readKind(host, other)).toBe('silent');
});
