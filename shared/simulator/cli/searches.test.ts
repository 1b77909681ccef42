import { listProtocolNames } from '@quorate/protocols/manifest';
import { expect, test } from 'vitest';
import { listMutants } from '../mutants/index.js';
import { loadRoomMutants } from './room-fuzzer.js';
import { cliSearches } from './searches.js';

test.each(['simulator', 'checkpoints', 'bytes'] as const)(
  'the search "%s" covers every protocol',
  (search) => {
    expect(cliSearches[search].map(({ name }) => name)).toEqual(
      expect.arrayContaining([...listProtocolNames()]),
    );
  },
);

test('the search "mutants" names every mutant once, including those of the detector and the room', async () => {
  const ids = cliSearches.mutants.flatMap(({ formatCommand }) => formatCommand(1).match(/\S+\/\S+/g) ?? []);
  expect(ids).toEqual(listMutants(await loadRoomMutants()).map(({ id }) => id));
  expect(ids).toEqual(expect.arrayContaining(['detector/watch-all-nodes', 'room/co-hosts-appoint']));
});
