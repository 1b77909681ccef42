import { expect, test } from 'vitest';
import { listMeasuredProtocols, measureCommandCostUnderLoad } from './cost.js';

const loaded = listMeasuredProtocols().flatMap(({ sizeUnderLoad: nodes, ...protocol }) =>
  nodes === null ? [] : [{ ...protocol, nodes }],
);

test.each(loaded)(
  '$name batches messages and writes for a hundred concurrent commands',
  ({ name, nodes, messagesPerCommand }) => {
    const { messages, writes } = measureCommandCostUnderLoad(name, nodes, 100);
    expect(messages).toBeLessThan(messagesPerCommand(nodes));
    expect(writes).toBeLessThan(nodes);
  },
);
