import { describe, expect, test } from 'vitest';
import { listGroupTabs, raftActivity } from '../../../testing/simulated-room/groups.js';
import { SimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import type { VirtualTab } from '../../../testing/simulated-room/virtual-tab.js';
import { maxGroupMembers } from '../../api/seating.js';

const isSeated = (tab: VirtualTab): boolean => tab.isOpen && tab.room.info().group !== null;

/** Starts a cluster without a teacher, which `people` join one after another. One more tab stays closed. */
async function startCluster(people: number) {
  const sim = new SimulatedRoom(people + 1, 1, { hasSpares: true });
  sim.host.open();
  sim.advance(100);
  await sim.waitFor(sim.host.quorate.groups.split(maxGroupMembers, { includesHost: true }));
  await sim.waitFor(sim.host.quorate.groups.start(raftActivity));
  for (const tab of sim.tabs.slice(0, people)) {
    tab.open();
    sim.advanceUntil(() => isSeated(tab) && tab.room.run !== null);
  }
  sim.advance(3_000);
  return { sim, newcomer: sim.tab(people) };
}

describe('a friend who joins a cluster without a teacher', () => {
  test.each([
    ['a member', 1],
    ['the founder', 0],
  ])('is seated while the tab of %s is closed', async (_, index) => {
    const { sim, newcomer } = await startCluster(3);
    sim.tab(index).close();
    sim.advance(1_000);
    newcomer.open();
    sim.advanceUntil(() => isSeated(newcomer), 3_000);
    expect(newcomer.quorate.room().group?.members).toEqual(sim.tabs.map(({ id }) => id));
  });

  test('is not seated under a member’s name until they say that they are new', async () => {
    const { sim, newcomer } = await startCluster(3);
    await sim.waitFor(sim.host.quorate.members.rename(sim.tab(1).id, newcomer.name));
    newcomer.open();
    await sim.advanceWithPromises(5_000);
    expect(isSeated(newcomer)).toBe(false);
    await sim.waitFor(newcomer.quorate.groups.claimSeat(null));
    sim.advanceUntil(() => isSeated(newcomer), 3_000);
  });

  test('can ask for a new seat after getting one', async () => {
    const { sim } = await startCluster(2);
    await sim.waitFor(sim.tab(1).quorate.groups.claimSeat(null));
    expect(sim.host.quorate.room().groupWork?.claims ?? []).toEqual([]);
  });

  test('waits for a seat at a full table, and is not put in a second group', async () => {
    const { sim, newcomer } = await startCluster(maxGroupMembers);
    newcomer.open();
    await sim.advanceWithPromises(3_000);
    await sim.waitFor(sim.host.quorate.groups.start({ kind: 'lab', id: 'crash-raft' }));
    expect(listGroupTabs(sim).map(({ length }) => length)).toEqual([maxGroupMembers]);
    await sim.waitFor(sim.host.quorate.members.remove(sim.tab(1).id));
    sim.advanceUntil(() => isSeated(newcomer), 5_000);
    expect(listGroupTabs(sim)).toHaveLength(1);
  });
});
