import { expect, test } from 'vitest';
import type { QuorateApi } from '../../api/types.js';
import { measureCommandCostInRoom } from './measure-cost.js';

test('abandons the cost measurement if other clients write to the log in the meantime', async () => {
  let index = 0;
  const quorate = {
    status: () => ({ run: 'run', timeScale: 1, traceCursor: 0 }),
    submit: async () => {
      // Every second entry belongs to another client.
      index += 2;
      return { ok: true, op: 'put', path: '/cost', version: 1, index };
    },
  } as unknown as QuorateApi;
  expect(await measureCommandCostInRoom(quorate, false, () => undefined)).toBe('disturbed');
});
