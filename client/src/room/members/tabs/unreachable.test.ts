import { expect, test } from 'vitest';
import { SimulatedRoom, simulatedRoomCode } from '../../../../testing/simulated-room/simulated-room.js';

test('two tabs list each other as unreachable while the network blocks traffic between them', () => {
  const sim = new SimulatedRoom(2, 3, { names: ['Kim', 'Ada'] });
  sim.network.isCut = () => true;
  const [host, ada] = [sim.host, sim.tab(1)];
  for (const tab of [host, ada]) tab.open();
  const unreached = (): readonly (readonly string[])[] =>
    [host, ada].map(({ room }) => room.info().unreachable);
  sim.advanceUntil(() => unreached().every((names) => names.length > 0));
  expect(unreached()).toEqual([['Ada'], ['Kim']]);
  expect(ada.room.info()).toMatchObject({ code: simulatedRoomCode, host: false });

  sim.network.isCut = () => false;
  sim.advanceUntil(() => unreached().every((names) => names.length === 0), 120_000);
  expect(host.room.info().tabs).toHaveLength(2);
});
