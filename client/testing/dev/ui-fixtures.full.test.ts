import { expect, test } from 'vitest';
import { createSimulatedRoom } from '../simulated-room/simulated-room.js';
import { setUpUiFixture, uiFixtureNames } from './ui-fixtures.js';

test.each(uiFixtureNames)('sets up the UI fixture %s without errors', async (name) => {
  const sim = createSimulatedRoom(9, 1);
  await setUpUiFixture(name, sim);
  const { protocol } = sim.host.quorate.status();
  expect(protocol === null).toBe(name === 'lobby');
});
