import { expect, test } from 'vitest';
import { createSimulatedRoom } from '../../../../testing/simulated-room/simulated-room.js';

test('gossip sends nothing to a page that only observes', async () => {
  const sim = createSimulatedRoom(2, 1, { isFast: true });
  const { quorate, room } = sim.host;
  room.trace.setScope('run');
  sim.openWatcher();
  sim.advance(1_000);
  await sim.waitFor(quorate.start({ protocol: 'gossip', options: { variant: 'fan-out', fanOutExtra: 4 } }));
  sim.advance(1_000);
  await sim.waitFor(quorate.broadcast('pizza'));
  sim.advance(1_000);
  const receivers = quorate.trace().flatMap((event) => (event.type === 'sent' ? event.to : []));
  expect(new Set(receivers)).toEqual(new Set(sim.tabs.map(({ id }) => id)));
});
