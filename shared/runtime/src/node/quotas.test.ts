import { expect, test } from 'vitest';
import type { RuntimeOptions } from './options.js';
import { NodeQuotas } from './quotas.js';

test('charges a spare node’s frames to its holder', () => {
  const spares = ['iris', 'kofi'].map((node) => ({ node, holder: 'eve' }));
  const quotas = new NodeQuotas({
    ports: { clock: { nowMs: () => 0 } },
    membershipOf: () => ({ spares }),
  } as unknown as RuntimeOptions);
  quotas.chargeFrame('iris', 2 ** 30, 'participant');
  expect(['iris', 'kofi', 'eve', 'ada'].filter((node) => quotas.admitFrame(node))).toEqual(['ada']);
});
