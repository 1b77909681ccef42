import { expect, test } from 'vitest';
import { SimulatedRoom } from '../../../../testing/simulated-room/simulated-room.js';

/** Returns the most signatures and verifications per second that any page performs during `work`. */
async function measure(sim: SimulatedRoom, work: () => Promise<void>) {
  const startMs = sim.clock.now();
  const before = new Map(sim.openTabs.map((tab) => [tab, tab.signatureCounts]));
  await work();
  const seconds = (sim.clock.now() - startMs) / 1_000;
  const highest = (kind: 'signed' | 'verified'): number =>
    Math.max(...sim.tabs.map((tab) => tab.signatureCounts[kind] - (before.get(tab)?.[kind] ?? 0))) / seconds;
  return { signed: highest('signed'), verified: highest('verified') };
}

test.each([
  { tabs: 12, joining: 3, idle: 0, busy: 0 },
  { tabs: 40, joining: 15, idle: 6, busy: 26 },
])('a page in a room of $tabs tabs stays within its budget of signatures per second', async (limits) => {
  const sim = new SimulatedRoom(limits.tabs, 1, { isFast: true });
  const joining = await measure(sim, async () => {
    for (const tab of sim.tabs) {
      tab.open();
      sim.advance(20_000 / limits.tabs);
    }
    sim.advance(10_000);
  });
  expect.soft(joining.verified).toBeLessThanOrEqual(limits.joining);
  sim.advance(30_000);
  const { quorate } = sim.host;
  for (const protocol of ['raft', 'gossip']) {
    await sim.waitFor(quorate.start({ protocol, voters: sim.tabs.slice(0, 5).map(({ id }) => id) }));
    await sim.waitFor(quorate.speed.set(1 / 4));
    sim.advance(15_000);
    const idle = await measure(sim, () => sim.advanceWithPromises(10_000));
    const busy = await measure(sim, async () => {
      for (let i = 0; i < 30; i++) {
        await sim.waitFor(quorate.broadcast(`pizza ${i}`));
        sim.advance(200);
      }
    });
    expect.soft(idle.verified).toBeLessThanOrEqual(limits.idle);
    expect.soft(busy.verified).toBeLessThanOrEqual(limits.busy);
    // A busy voter signs 2.5 summaries per second, and also its records and handshakes.
    expect.soft(busy.signed).toBeLessThanOrEqual(Math.min(3.25, limits.busy));
    await sim.waitFor(quorate.stop());
  }
  expect(quorate.room().quotaReports).toEqual([]);
});
