import { listProtocolNames } from '@quorate/shared/manifest';
import { protocols } from '@quorate/shared/registry';
import { measureSingleCommandCost } from '@quorate/shared/simulator';
import { describe, expect, test } from 'vitest';
import { lookUpCost } from '../features/costs/command-cost.js';
import { getProtocolView } from './registry.js';

/** Relative tolerance for message sizes, which grow as a cluster's counters gain digits. */
const byteTolerance = 0.03;

const measuredLogs = listProtocolNames('log').filter((name) => protocols[name].cost !== undefined);

describe.each(measuredLogs)('the table of simulated costs for %s', (protocol) => {
  test.each([
    [4, 'leader'],
    [4, 'other'],
    [9, 'leader'],
    [9, 'other'],
  ] as const)(
    'matches the simulator’s measurement with %i nodes and the client at the %s node',
    (nodes, client) => {
      const { messages, bytes, writes, delays } = measureSingleCommandCost(protocol, nodes, client);
      const tabulated = lookUpCost(getProtocolView(protocol).costs ?? {}, nodes, client === 'other');
      expect(tabulated).toMatchObject({ messages, writes, delays });
      expect(Math.abs((tabulated?.bytes ?? 0) / bytes - 1)).toBeLessThan(byteTolerance);
    },
  );
});
