import type { GroupActivity } from '../../src/api/types.js';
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
    tab.room.groupSync.coordinator !== null &&
    (activity.kind !== 'protocol' || tab.room.run !== null);
  sim.advanceUntil(() => started.flat().every(isWorking));
  return started;
}

/** Returns each group's tabs, according to the host's copy of the room document. */
export function listGroupTabs({ host, tabs }: SimulatedRoom): readonly (readonly VirtualTab[])[] {
  const groups = host.version?.document.groupWork?.groups ?? [];
  return groups.map(({ members }) => members.flatMap((member) => tabs.find(({ id }) => id === member) ?? []));
}
