import { runnableProtocols } from '@quorate/shared/facts';
import { measureCost } from '@quorate/shared/sim';
import { describe, expect, test } from 'vitest';
import { simulatedCost } from './simulated-costs.js';

/** Numbers grow longer while a cluster runs. */
const bytesOffMax = 0.03;

describe.each(runnableProtocols('log'))(
  'what is said of the simulator and %s is what it counts',
  (protocol) => {
    test.each([
      [4, 'leader'],
      [4, 'other'],
      [9, 'leader'],
      [9, 'other'],
    ] as const)('with %i nodes, asked at the %s', async (nodes, client) => {
      const { messages, bytes, writes, delays } = await measureCost(protocol, nodes, client);
      const said = simulatedCost(protocol, nodes, client === 'other');
      expect(said).toMatchObject({ messages, writes, delays });
      expect(Math.abs((said?.bytes ?? 0) / bytes - 1)).toBeLessThan(bytesOffMax);
    });
  },
);
