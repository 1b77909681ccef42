import { createSimulatedRoom } from '../simulated-room/simulated-room.js';
import { measureTraffic, type TabTraffic } from '../simulated-room/traffic-meter.js';
import { labTimeoutMs, startRoomLab } from './room-lab.js';

const groupSize = 4;
/** Time for reading the first question. The links from before the start close meanwhile. */
const readingMs = 20_000;

export type GroupTraffic = {
  readonly groups: number;
  /** The mean duration of a group's lab, in virtual seconds. */
  readonly seconds: number;
  /** The host's traffic until the last group has finished. */
  readonly host: TabTraffic;
  /** A member's mean traffic until its group has finished. `links` is the maximum over all members. */
  readonly member: TabTraffic;
};

/** Makes groups of four solve every round of a lab at the same time, and returns their WebRTC traffic. */
export async function measureGroups(groups: number, lab: string, seed: number): Promise<GroupTraffic> {
  const sim = createSimulatedRoom(1 + groups * groupSize, seed, { isFast: true });
  await sim.waitFor(sim.host.quorate.groups.split(groupSize));
  const tables = await startRoomLab(sim, lab);
  await sim.advanceWithPromises(readingMs);
  const [trafficOf, startMs] = [measureTraffic(sim), sim.clock.now()];
  const playing = tables.map(async (table) => {
    await table.finish();
    const seconds = (sim.clock.now() - startMs) / 1_000;
    return table
      .driverOf()
      .store.read()
      .members.map((id) => ({ ...trafficOf(id), seconds }));
  });
  const members = (await sim.waitFor(Promise.all(playing), labTimeoutMs)).flat();
  sim.advanceUntil(() =>
    sim.host.quorate.groups.list().every(({ report }) => report?.lab?.phase === 'finished'),
  );
  const mean = (field: 'seconds' | 'messages' | 'bytes'): number =>
    members.reduce((sum, member) => sum + member[field], 0) / members.length;
  const links = Math.max(...members.map((member) => member.links));
  return {
    groups,
    seconds: mean('seconds'),
    host: trafficOf(sim.host.id),
    member: { links, messages: mean('messages'), bytes: mean('bytes') },
  };
}
