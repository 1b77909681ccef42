import { expect, test } from 'vitest';
import { createSimulatedRoom } from '../../../../testing/simulated-room/simulated-room.js';
import { isKnownToBeDown } from '../../../api/availability.js';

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

test('all tabs agree that a tab has closed if one received its goodbye, but only until it reopens', () => {
  const sim = createSimulatedRoom(3, 1);
  const [unlucky, closing] = [sim.tab(1), sim.tab(2)];
  const read = () =>
    [sim.host, unlucky].map(({ room }) =>
      room.info().tabs.some((tab) => tab.id === closing.id && isKnownToBeDown(tab)),
    );
  sim.advance(1_000);
  for (const each of sim.network.connections)
    if (each.owner === closing.id && each.remote?.owner === unlucky.id) each.vanish();
  closing.close();
  sim.advance(6_000);
  expect(read()).toEqual([true, true]);
  for (const reloaded of [unlucky, sim.host]) {
    reloaded.close();
    reloaded.open();
    sim.advance(6_000);
    expect(read()).toEqual([true, true]);
  }
  sim.host.freeze();
  closing.open();
  sim.advanceUntil(() => unlucky.room.reachability.responds(closing.id));
  sim.advance(1_000);
  closing.kill();
  sim.advance(40_000);
  expect(read()[1]).toBe(false);
});
