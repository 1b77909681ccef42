import type { Json } from '../../src/api/types.js';
import { createSimulatedRoom, type SimulatedRoom } from './simulated-room.js';
import type { VirtualTab } from './virtual-tab.js';

export const lunch = { op: 'put', path: '/lunch', value: 'pizza' } as const;
export const page = 'x'.repeat(16_000);

/** Starts a run whose voters are the first students, beginning with Ada. Eve is the last student. */
export async function startRoom(
  protocol = 'raft',
  voterCount = protocol === 'pbft' ? 4 : 1,
  tabs = voterCount + 2,
  options: Json = {},
) {
  const sim = createSimulatedRoom(tabs, 1, { isFast: true });
  const voters = sim.tabs.slice(1, 1 + voterCount);
  await sim.waitFor(sim.host.quorate.setStudentPermissions('nothing'));
  const run = await sim.waitFor(
    sim.host.quorate.start({ protocol, options, voters: voters.map(({ id }) => id) }),
  );
  sim.advance(1_000);
  return { sim, run, voters, host: sim.host, ada: sim.tab(1), eve: sim.tab(tabs - 1) };
}

/** Writes ever smaller values until none fits, and returns the last result. */
export async function fillStore({ quorate }: VirtualTab) {
  await Promise.all(
    Array.from({ length: 128 }, (_, i) => quorate.submit({ op: 'put', path: `/y${i}`, value: page })),
  );
  for (let [size, count] = [page.length, 0]; ; count++) {
    const result = await quorate.submit({ op: 'put', path: `/x${count}`, value: 'x'.repeat(size) });
    if (!result.ok) size >>= 1;
    if (size === 0) return result;
  }
}

export function waitForReports(sim: SimulatedRoom) {
  sim.advanceUntil(() => sim.host.quorate.room().quotaReports.length > 0);
  sim.advance(1_000);
  return sim.host.quorate.room().quotaReports;
}

export function repeat(sim: SimulatedRoom, count: number, everyMs: number, act: (i: number) => void): void {
  for (let i = 1; i <= count; i++) {
    act(i);
    sim.advance(everyMs);
  }
}
