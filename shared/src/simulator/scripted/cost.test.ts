import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { listMeasuredProtocols, measureSingleCommandCost } from './cost.js';

/** The documentation page, with one row per protocol and size as printed by `npm run cost`. */
const page = readFileSync(new URL('../../../../docs/costs.md', import.meta.url), 'utf8');

describe.each(listMeasuredProtocols())(
  'the cost of a command under $name',
  ({ name: protocol, messagesPerCommand, delays }) => {
    test.each([4, 5])(
      "matches the message counts and delays given in the protocol's paper and in docs/costs.md, with %i nodes",
      (nodes) => {
        const atLeader = measureSingleCommandCost(protocol, nodes, 'leader');
        const elsewhere = measureSingleCommandCost(protocol, nodes, 'other');
        expect(atLeader.messages).toBe(messagesPerCommand(nodes));
        expect([atLeader.delays, elsewhere.delays]).toEqual(delays);
        const { messages, bytes, messagesAfter, writes } = atLeader;
        const row = [
          protocol,
          nodes,
          atLeader.delays,
          elsewhere.delays,
          messages,
          messages,
          bytes,
          messagesAfter,
          writes,
        ];
        expect(page).toContain(`\n| ${row.join(' | ')} |\n`);
      },
    );
  },
);
