import type { SeatClaim } from '../../src/api/groups.js';
import { maxGroupMembers } from '../../src/api/seating.js';
import type { GroupActivity } from '../../src/api/types.js';
import { listPossibleSeats } from '../../src/room/upkeep/seat-claims.js';
import type { SimulatedRoom } from './simulated-room.js';
import type { VirtualTab } from './virtual-tab.js';

export const raftActivity: GroupActivity = { kind: 'protocol', protocol: 'raft' };

/**
 * Forms groups of the given size or members, starts an activity, and advances time until every member is working
 * on it. Returns each group's tabs.
 */
export async function startGroups(
  sim: SimulatedRoom,
  how: number | readonly (readonly VirtualTab[])[],
  activity = raftActivity,
): Promise<readonly (readonly VirtualTab[])[]> {
  const { groups } = sim.host.quorate;
  await sim.waitFor(
    groups.split(typeof how === 'number' ? how : how.map((tabs) => tabs.map(({ id }) => id))),
  );
  await sim.waitFor(groups.start(activity));
  const started = listGroupTabs(sim);
  const serialAt = ({ room }: VirtualTab) => room.document?.groupWork?.assignment?.serial;
  const isWorking = (tab: VirtualTab): boolean =>
    serialAt(tab) === serialAt(sim.host) &&
    tab.room.groupSync.actingMember !== null &&
    (activity.kind !== 'protocol' || tab.room.run !== null);
  sim.advanceUntil(() => started.flat().every(isWorking));
  return started;
}

/** Makes the open tabs a study group, which runs Raft as after "Start a cluster" and then chooses an activity. */
export async function startStudyGroup(sim: SimulatedRoom, activity: GroupActivity): Promise<void> {
  const { groups } = sim.host.quorate;
  await sim.waitFor(groups.split(maxGroupMembers, { includesHost: true }));
  for (const each of [raftActivity, activity]) {
    await sim.waitFor(groups.start(each));
    await sim.advanceWithPromises(5_000);
  }
}

/** Returns each group's tabs, according to the host's copy of the room document. */
export function listGroupTabs({ host, tabs }: SimulatedRoom): readonly (readonly VirtualTab[])[] {
  const groups = host.version?.document.groupWork?.groups ?? [];
  return groups.map(({ members }) => members.flatMap((member) => tabs.find(({ id }) => id === member) ?? []));
}

/** Opens a tab that has no seat, and claims `seat` once its page offers that. Returns the claim. */
export async function claimSeat(sim: SimulatedRoom, tab: VirtualTab, seat: string): Promise<SeatClaim> {
  tab.open();
  const isOffered = (): boolean => {
    const { groupWork, tabs } = tab.room.info();
    const seats = groupWork === null ? [] : listPossibleSeats(groupWork, tabs, tab.id);
    return seats.some(({ id, presence }) => id === seat && presence !== 'here');
  };
  sim.advanceUntil(() => tab.isOpen && isOffered());
  await sim.advanceWithPromises(1_000);
  await sim.waitFor(tab.quorate.groups.claimSeat(seat));
  return { node: tab.id, seat };
}

/** Makes an open tab without a seat ask for one in a working group. `confirmer` gives it that seat. */
export async function seatLatecomer(
  sim: SimulatedRoom,
  tab: VirtualTab,
  group: number,
  confirmer = sim.host,
): Promise<void> {
  sim.advanceUntil(
    () => tab.isOpen && tab.room.reachability.isPresent(sim.host.id) && tab.room.document !== null,
  );
  await sim.waitFor(tab.quorate.groups.join(group));
  await sim.advanceWithPromises(1_000);
  sim.advanceUntil(
    () => confirmer.room.document?.groupWork?.claims?.some(({ node }) => node === tab.id) === true,
  );
  await sim.waitFor(confirmer.quorate.groups.answerClaim({ node: tab.id, seat: null, group }, true));
}

/**
 * Takes the next step towards a seat in a class's first group, for a test that cannot wait: the tab asks for the seat,
 * or `confirmer` confirms its claim.
 */
export function pursueSeat(
  tab: VirtualTab,
  confirmer: VirtualTab,
  seat: string | null = null,
): Promise<void> {
  const claim = confirmer.room.document?.groupWork?.claims?.find(({ node }) => node === tab.id);
  if (claim !== undefined) return confirmer.quorate.groups.answerClaim(claim, true);
  return seat === null ? tab.quorate.groups.join(1) : tab.quorate.groups.claimSeat(seat);
}

/** Brings a student back in a browser that has stored nothing. `confirmer` gives them their seat. */
export async function returnWithoutStorage(
  sim: SimulatedRoom,
  tab: VirtualTab,
  confirmer = sim.host,
): Promise<void> {
  const seat = tab.id;
  if (tab.isOpen) tab.close();
  tab.clearStorage();
  const claim = await claimSeat(sim, tab, seat);
  const { room, quorate } = confirmer;
  const isAsked = () => room.document?.groupWork?.claims?.some(({ node }) => node === tab.id) === true;
  sim.advanceUntil(() => isAsked() && !room.reachability.isPresent(seat));
  await sim.waitFor(quorate.groups.answerClaim(claim, true));
  await sim.advanceWithPromises(3_000);
}
