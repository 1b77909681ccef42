import { describe, expect, test } from 'vitest';
import {
  listGroupTabs,
  raftActivity,
  seatLatecomer,
  startGroups,
} from '../../../testing/simulated-room/groups.js';
import { createSimulatedRoom, SimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import type { VirtualTab } from '../../../testing/simulated-room/virtual-tab.js';
import { maxGroupMembers } from '../../api/seating.js';

const isSeated = (tab: VirtualTab): boolean => tab.isOpen && tab.room.info().group !== null;

/** Returns the members and servers of a tab's group that are missing from its list of tabs. */
function listUnnamed({ room }: VirtualTab): string[] {
  const { group, tabs } = room.info();
  return [...(group?.members ?? []), ...(room.run?.servers ?? [])].filter(
    (node) => !tabs.some(({ id }) => id === node),
  );
}

function leave(sim: SimulatedRoom, tab: VirtualTab): void {
  tab.room.leave();
  sim.advance(500);
  tab.close();
}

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

  test.each([0, 1_000, 5_000])('is seated although the founder’s phone locked %i ms earlier', async (ms) => {
    const { sim, newcomer } = await startCluster(3);
    sim.host.freeze();
    sim.advance(ms);
    newcomer.open();
    sim.advanceUntil(() => isSeated(newcomer) && newcomer.room.run !== null, 6_000);
  });

  test.each(['close', 'kill', 'freeze'] as const)(
    'knows the names of a member and their spares right after a %s',
    async (how) => {
      const { sim, newcomer } = await startCluster(2);
      sim.host[how]();
      newcomer.open();
      sim.advanceUntil(() => isSeated(newcomer) && newcomer.room.run !== null);
      sim.advance(500);
      expect(listUnnamed(newcomer)).toEqual([]);
    },
  );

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

  test('is seated again after leaving, although the others have started a lab', async () => {
    const { sim } = await startCluster(3);
    const friend = sim.tab(2);
    leave(sim, friend);
    sim.advance(1_000);
    await sim.waitFor(sim.host.quorate.groups.start({ kind: 'lab', id: 'crash-raft' }));
    expect(listGroupTabs(sim).flat()).not.toContain(friend);
    friend.open();
    sim.advanceUntil(() => listGroupTabs(sim).flat().includes(friend) && isSeated(friend), 5_000);
  });

  test('waits for a seat at a full table, and is not put in a second group', async () => {
    const { sim, newcomer } = await startCluster(maxGroupMembers);
    newcomer.open();
    await sim.advanceWithPromises(3_000);
    await sim.waitFor(sim.host.quorate.groups.start({ kind: 'lab', id: 'crash-raft' }));
    expect(listGroupTabs(sim).map(({ length }) => length)).toEqual([maxGroupMembers]);
    leave(sim, sim.tab(1));
    sim.advanceUntil(() => isSeated(newcomer), 5_000);
    expect(listGroupTabs(sim)).toHaveLength(1);
  });
});

describe('in a class, the name of an absent member', () => {
  async function startClass() {
    const sim = createSimulatedRoom(5, 1);
    const latecomer = sim.tab(4);
    latecomer.close();
    latecomer.clearStorage();
    sim.advance(1_000);
    await startGroups(sim, [sim.tabs.slice(1, 4)]);
    return { sim, table: sim.tabs.slice(1, 4), latecomer };
  }

  test.each(['close', 'freeze'] as const)('reaches a latecomer after a %s', async (how) => {
    const { sim, latecomer } = await startClass();
    sim.tab(1)[how]();
    latecomer.open();
    await sim.advanceWithPromises(1_000);
    await sim.waitFor(sim.host.quorate.groups.join(1, latecomer.id));
    sim.advanceUntil(() => isSeated(latecomer));
    sim.advance(1_000);
    expect(listUnnamed(latecomer)).toEqual([]);
  });

  test('reaches a latecomer who is choosing a group', async () => {
    const { sim, table, latecomer } = await startClass();
    const knows = ({ room }: VirtualTab, { id }: VirtualTab) => room.info().tabs.some((tab) => tab.id === id);
    sim.tab(2).close();
    latecomer.open();
    sim.advanceUntil(() => table.every((member) => knows(latecomer, member)), 3_000);
  });

  test('reaches tablemates who have never been linked to that member', async () => {
    const { sim, table, latecomer } = await startClass();
    latecomer.open();
    const isMember = () => sim.host.room.info().groupWork?.groups[0]?.members.includes(latecomer.id) === true;
    for (const tab of table) tab.freeze();
    await seatLatecomer(sim, latecomer, 1);
    sim.advanceUntil(isMember);
    latecomer.close();
    for (const tab of table) tab.thaw();
    sim.advance(3_000);
    expect(table.map((tab) => tab.room.info().group?.members.length)).toEqual([4, 4, 4]);
    expect(table.flatMap(listUnnamed)).toEqual([]);
  });
});

test('every member who is asked to confirm a latecomer knows the latecomer’s name', async () => {
  const sim = createSimulatedRoom(8, 1, { isFast: true });
  const [table, others, latecomer] = [sim.tabs.slice(1, 4), sim.tabs.slice(4, 7), sim.tab(7)];
  latecomer.close();
  latecomer.clearStorage();
  sim.advance(1_000);
  await startGroups(sim, [table, others]);
  latecomer.open();
  await sim.advanceWithPromises(2_000);
  await sim.waitFor(latecomer.quorate.groups.join(1));
  await sim.advanceWithPromises(1_000);
  const findName = ({ room }: VirtualTab) => room.info().tabs.find(({ id }) => id === latecomer.id)?.name;
  expect(table.map(findName)).toEqual(table.map(() => sim.host.room.info().tabs.at(-1)?.name));
  expect(others.map(findName)).toEqual([undefined, undefined, undefined]);
});
