import { expect, test } from 'vitest';
import { getTabByIndex } from '../../../testing/simulated-room/room-helpers.js';
import { createSimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';

test('the group overview shows each group’s latest commits without subscribing to any trace', async () => {
  const sim = createSimulatedRoom(11, 1);
  const { host, tabs } = sim;
  const watcher = sim.tab(10);
  watcher.room.trace.setScope('nothing');
  const begin = async (first: number, protocol: string) => {
    const members = tabs.slice(first, first + 3);
    await sim.waitFor(host.quorate.groups.split([members.map(({ id }) => id)], { protocol }));
    return getTabByIndex(members, 1).quorate;
  };
  const raft = await begin(1, 'raft');
  const paxos = await begin(4, 'paxos');
  const gossip = await begin(7, 'gossip');
  sim.advance(3_000);
  const long = 'long '.repeat(1_000);
  for (const value of [1, 2, long]) await sim.waitFor(raft.submit({ op: 'put', path: '/a', value }));
  await sim.waitFor(raft.broadcast('in the log’s order'));
  await sim.waitFor(paxos.propose('pizza'));
  await sim.waitFor(gossip.broadcast('good morning'));
  sim.advance(2_000);
  const groups = watcher.quorate.groups.list();
  expect(groups.map(({ decided }) => decided)).toEqual([
    ['put /a 2', `put /a ${'long '.repeat(8)}…`, 'in the log’s order'],
    ['pizza'],
    ['good morning'],
  ]);
  // All three nodes report the same store state at the same index.
  const applied = Object.values(groups[0]?.nodes ?? {}).map((node) => JSON.stringify(node.applied));
  expect(applied).toHaveLength(3);
  expect(new Set(applied).size).toBe(1);
  expect(watcher.room.trace.buffer.totalCount).toBe(0);
});
