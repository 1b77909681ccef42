import { expect, test } from 'vitest';
import { SimulatedRoom } from '../../../../testing/simulated-room/simulated-room.js';
import { RoomSignals } from '../../../room/index.js';
import { listNamedMembers } from './MembersDialog.js';

test('numbers members that pose as a classmate or as the projector', () => {
  const sim = new SimulatedRoom(2, 1, { names: ['Kim', 'Ada'] });
  sim.host.open();
  sim.server.apply({ nodeId: 'y'.repeat(26), name: 'Ada', watch: false });
  sim.tab(1).open();
  sim.openWatcher();
  sim.server.apply({ nodeId: 'z'.repeat(26), name: 'Eve', watch: true });
  sim.advance(2_000);
  const names = listNamedMembers(new RoomSignals(sim.host.quorate)).map(({ name }) => name);
  expect(names).toEqual(['Kim', 'Ada (2)', 'Ada', 'Projector', 'Projector (2)']);
});
