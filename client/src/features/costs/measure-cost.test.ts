import { expect, test } from 'vitest';
import type { ClientApi } from '../../api/types.js';
import { measureCommandCostInCluster } from './measure-cost.js';

test('abandons the cost measurement if other clients write to the log in the meantime', async () => {
  let index = 0;
  const client = {
    status: () => ({ run: 'run', speed: 1, traceCursor: 0 }),
    submit: async () => {
      // Every second entry belongs to another client.
      index += 2;
      return { ok: true, op: 'put', path: '/cost', version: 1, index };
    },
  } as unknown as ClientApi;
  expect(await measureCommandCostInCluster({ trace: () => [] }, 'a', client, false, () => undefined)).toBe(
    'disturbed',
  );
});
