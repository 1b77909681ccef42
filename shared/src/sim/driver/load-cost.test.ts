import { expect, test } from 'vitest';
import { runnableProtocols } from '../../manifest.js';
import { expectedMessageCounts } from './cost.js';
import { measureCostUnderLoad } from './load-cost.js';

test.each(runnableProtocols('log'))(
  '%s batches messages and writes for a hundred concurrent commands',
  async (protocol) => {
    const nodes = protocol === 'pbft' ? 4 : 5;
    const { messages, writes } = await measureCostUnderLoad(protocol, nodes, 100);
    expect(messages).toBeLessThan(expectedMessageCounts[protocol]?.(nodes) ?? 0);
    expect(writes).toBeLessThan(nodes);
  },
);
