import { describe, expect, test } from 'vitest';
import { readResults } from '../../cli/output.js';
import { listMeasuredProtocols, measureSingleCommandCost } from './cost.js';

describe.each(listMeasuredProtocols())(
  'the cost of a command under $name',
  ({ name: protocol, messagesPerCommand, delays }) => {
    test.each([4, 5])(
      "matches the message counts and delays given in the protocol's paper and in docs/results.json, with %i nodes",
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
        expect(readResults()['sequentialCosts']).toContainEqual(row);
      },
    );
  },
);
