import { expect, test } from 'vitest';
import { createSimulatedRoom } from '../../../../testing/simulated-room/simulated-room.js';
import { measureTraffic } from '../../../../testing/simulated-room/traffic-meter.js';

const seconds = 10;

/** Returns the mean and the largest traffic of a tab in bytes per second, with a command every two seconds. */
async function measure(tabs: number) {
  const sim = createSimulatedRoom(tabs, 1);
  const { quorate } = sim.host;
  for (const { room } of sim.tabs) room.trace.setScope('run');
  await sim.waitFor(quorate.start({ protocol: 'raft', voters: sim.tabs.slice(0, 5).map(({ id }) => id) }));
  await sim.advanceWithPromises(3_000);
  await sim.waitFor(quorate.speed.set(1 / 40));
  await sim.advanceWithPromises(2_000);
  const trafficOf = measureTraffic(sim);
  const submitted = [];
  for (let i = 0; i < seconds / 2; i += 1) {
    submitted.push(sim.tab(i).quorate.broadcast('pizza'));
    await sim.advanceWithPromises(2_000);
  }
  const rates = sim.tabs.map(({ id }) => trafficOf(id).bytes / seconds);
  await sim.waitFor(quorate.speed.set(1));
  await sim.waitFor(Promise.all(submitted));
  return { mean: rates.reduce((sum, rate) => sum + rate) / tabs, max: Math.max(...rates) };
}

test('a tab’s traffic does not grow with the room when every tab shows the run', async () => {
  const [few, many] = [await measure(18), await measure(36)];
  expect(many.mean / few.mean).toBeLessThan(1.2);
  expect(many.mean).toBeLessThan(50_000);
  expect(many.max).toBeLessThan(120_000);
});
