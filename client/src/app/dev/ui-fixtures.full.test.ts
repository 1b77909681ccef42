import { expect, test } from 'vitest';
import { createSimulatedRoom } from '../../cluster/simulated-room/simulated-room.js';
import { uiFixtures } from './ui-fixtures.js';

test.each(Object.keys(uiFixtures))('sets up the UI fixture %s without errors', async (name) => {
  const sim = createSimulatedRoom(9, 1);
  await uiFixtures[name]?.(sim);
  const { protocol } = sim.host.quorate.status();
  expect(protocol === null).toBe(name === 'lobby');
});
