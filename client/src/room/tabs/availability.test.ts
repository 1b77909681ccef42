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
