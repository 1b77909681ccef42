// @module-tag seeded

import { serialize, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { startSlowRun, submitFromAllTabs, teachWithPolls } from '../../../testing/lessons/lecture-hall.js';
import { createSimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import { maxFullMeshSize } from '../../room/members/tabs/reachability.js';

const tabCount = maxFullMeshSize + 1;
const minuteMs = 60_000;
const kilobyte = 1024;

function measureHeapBytes(): number {
  setFlagsFromString('--expose-gc');
  runInNewContext('gc(); gc()');
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

test('in the last third of a 90-minute class with tunnels, a tab grows by under 1 MB in memory and 4 KB on disk', async () => {
  const sim = createSimulatedRoom(tabCount, 1);
  // Decoding traces takes most of the time, so only the host and one student watch.
  for (const tab of sim.tabs.slice(1, -1)) tab.setHidden(true);
  /** Teaches a lesson, and then runs its protocol while every tab submits once a minute. */
  const teachUntil = async (endMinute: number, lesson: string, protocol: string) => {
    await teachWithPolls(sim, lesson);
    await startSlowRun(sim, protocol, 4);
    for (const { room } of sim.tabs) room.trace.setScope('run');
    while (sim.clock.now() < endMinute * minuteMs) {
      await submitFromAllTabs(sim);
      sim.advance(minuteMs);
    }
    const disks = sim.tabs.map(({ id }) => serialize(sim.disks.contentsOf(id)).length);
    return { heapPerTab: measureHeapBytes() / tabCount, disk: Math.max(...disks) };
  };
  await teachUntil(30, 'three-phases', 'pbft');
  const before = await teachUntil(60, 'leader-election', 'raft');
  const after = await teachUntil(90, 'leader-election', 'raft');
  // The events that invariant checks need are kept, up to a limit that one class does not reach.
  expect(after.heapPerTab - before.heapPerTab).toBeLessThan(1_000 * kilobyte);
  expect(after.disk - before.disk).toBeLessThan(4 * kilobyte);
});
