import { expect, test } from 'vitest';
import { runnableProtocols } from '../../facts.js';
import { messagesOnPaper } from './cost.js';
import { measureLoad } from './load-cost.js';

test.each(runnableProtocols('log'))(
  'a hundred commands of %s at once share messages and writes',
  async (protocol) => {
    const nodes = protocol === 'pbft' ? 4 : 5;
    const { messages, writes } = await measureLoad(protocol, nodes, 100);
    expect(messages).toBeLessThan(messagesOnPaper[protocol]?.(nodes) ?? 0);
    expect(writes).toBeLessThan(nodes);
  },
);
