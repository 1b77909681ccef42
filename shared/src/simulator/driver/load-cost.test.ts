import { expect, test } from 'vitest';
import { listProtocolNames } from '../../manifest.js';
import { expectedMessageCounts } from './cost.js';
import { measureCommandCostUnderLoad } from './load-cost.js';

test.each(listProtocolNames('log'))(
  '%s batches messages and writes for a hundred concurrent commands',
  async (protocol) => {
    const nodes = protocol === 'pbft' ? 4 : 5;
    const { messages, writes } = await measureCommandCostUnderLoad(protocol, nodes, 100);
    expect(messages).toBeLessThan(expectedMessageCounts[protocol]?.(nodes) ?? 0);
    expect(writes).toBeLessThan(nodes);
  },
);
