import { expect, test } from 'vitest';
import { createSimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';

test('a vanished phone does not count as up again until it returns', () => {
  const sim = createSimulatedRoom(3, 1);
  const [{ room }, phone] = [sim.host, sim.tab(1)];
  sim.advance(1_000);
  phone.kill();
  const seen: string[] = [];
  for (let ms = 0; ms < 40_000; ms += 100) {
    const availability = room.getAvailability(phone.id);
    if (seen.at(-1) !== availability) seen.push(availability);
    sim.advance(100);
  }
  expect(seen).toEqual(['up', 'silent', 'closed']);
  phone.open();
  sim.advanceUntil(() => room.isUp(phone.id), 5_000);
});

test.each([
  { size: 4, locked: 1, closed: 1, hasServer: false },
  { size: 6, locked: 3, closed: 2, hasServer: false },
  { size: 14, locked: 1, closed: 7, hasServer: true },
  { size: 14, locked: 4, closed: 2, hasServer: true },
])(
  'the old records of locked phones do not keep closed tabs present: %o',
  async ({ size, locked, closed, hasServer }) => {
    const sim = createSimulatedRoom(size, 1);
    if (!hasServer) await sim.waitFor(sim.host.quorate.stopSignaling());
    sim.advance(25_000);
    for (const phone of sim.tabs.slice(1, 1 + locked)) phone.freeze();
    sim.advance(10_000);
    const gone = sim.tabs.slice(-closed);
    for (const tab of gone) tab.close();
    sim.advance(5_000);
    for (const { room } of [sim.host, ...sim.tabs.slice(1 + locked, -closed)])
      expect(sim.tabs.filter(({ id }) => room.getAvailability(id) === 'closed').map(({ id }) => id)).toEqual(
        gone.map(({ id }) => id),
      );
  },
);
