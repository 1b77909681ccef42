import { seedRandom } from '@quorate/protocols/core';
import { expect, onTestFinished, test, vi } from 'vitest';
import { SimulatedRoom } from '../simulated-room/simulated-room.js';
import { RoomNemesis } from './nemesis.js';

test('repairing all faults thaws a superseded page whose replacement has been closed', () => {
  // The superseded page logs the crash of its node.
  const error = vi.spyOn(console, 'error').mockImplementation(() => undefined);
  onTestFinished(() => error.mockRestore());
  const sim = new SimulatedRoom(1, 1);
  const { host } = sim;
  host.open();
  sim.advance(100);
  host.freeze();
  host.takeOverFrozenPage();
  sim.advance(100);
  host.close();
  expect(host.isTakeoverPending).toBe(true);

  new RoomNemesis(sim, seedRandom(1), () => undefined).end();
  sim.advance(3_000);
  expect(host.isTakeoverPending).toBe(false);
});
