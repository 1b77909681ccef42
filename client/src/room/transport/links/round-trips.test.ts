import { expect, test, vi } from 'vitest';
import { createSimulatedRoom } from '../../../../testing/simulated-room/simulated-room.js';

test('reports what an end of the link has measured, and no time once the link is gone', () => {
  const sim = createSimulatedRoom(3, 1);
  const [a, b] = [sim.tab(1), sim.tab(2)];
  sim.network.latencyMs = () => 20;
  const [own, foreign] = [vi.fn(), vi.fn()];
  a.room.roundTrips.watch(b.id, a.id, own);
  const stop = sim.host.room.roundTrips.watch(a.id, b.id, foreign);
  sim.advance(90_000);
  expect([own.mock.lastCall, foreign.mock.lastCall]).toEqual([[40], [40]]);
  b.close();
  sim.advance(8_000);
  expect([own.mock.lastCall, foreign.mock.lastCall]).toEqual([[null], [null]]);
  stop();
  foreign.mockClear();
  sim.advance(3_000);
  expect(foreign).not.toHaveBeenCalled();
});
