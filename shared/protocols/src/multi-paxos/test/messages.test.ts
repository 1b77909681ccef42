import { expect, test } from 'vitest';
import { createMalformedMessages, encodeTestPayload } from '../../../testing/index.js';
import { InvalidMessageError } from '../../core/index.js';
import { type MultiPaxosMessage, parseMessage } from '../messages.js';
import { maxValuesPerMessage } from '../options.js';
import {
  makeAcceptedMessage,
  makeAcceptMessage,
  makeClientRequests,
  makeHeartbeatMessage,
  makePromiseMessage,
  TestServer,
} from './server.js';

const proposal = { ballot: 2, value: encodeTestPayload('x') };
const messages: readonly MultiPaxosMessage[] = [
  { type: 'prepare', ballot: 1, after: 0 },
  makePromiseMessage(4, 0, [{ slot: 1, ...proposal }]),
  { type: 'refused', ballot: 1, promised: 2 },
  makeAcceptMessage(1, 1, 'x'),
  makeAcceptedMessage(1, 1),
  makeHeartbeatMessage(1),
  { type: 'heartbeatAck', ballot: 1, round: 1 },
  { type: 'fetch', from: 1 },
  { type: 'learn', from: 1, chosen: [proposal, { ballot: 2, value: null }], chosenIndex: 2 },
  { type: 'snapshot', index: 1, ballot: 2 },
  makeClientRequests('write', 1, 'x'),
];

test.each(messages)('parses $type, and rejects a missing, extra or malformed field', (message) => {
  expect(parseMessage(message)).toEqual(message);
  for (const malformed of createMalformedMessages(message))
    expect(() => parseMessage(malformed)).toThrow(InvalidMessageError);
});

test.each([
  ['slot 0', makeAcceptMessage(1, 0, 'x')],
  ['ballot 0', makeAcceptMessage(0, 1, 'x')],
  ['no values', { ...makeAcceptMessage(1, 1, 'x'), values: [] }],
  [
    'too many values',
    { ...makeAcceptMessage(1, 1, 'x'), values: new Array(maxValuesPerMessage + 1).fill(null) },
  ],
])('rejects an accept with %s', (_, message) => {
  expect(() => parseMessage(message)).toThrow(InvalidMessageError);
});

test('a server ignores messages that are meant for clients or for other protocols', () => {
  const configuration = { term: 0, index: 0 };
  const action = { kind: 'transferLeadership', to: 'b' } as const;
  const ignored: readonly MultiPaxosMessage[] = [
    { type: 'controlRequest', client: 'b', hops: 0, configuration, request: 1, action },
    { type: 'clusterServers', configuration, servers: ['b'] },
    { type: 'clientResponses', leader: 'b', applied: 0, responses: [] },
  ];
  expect(ignored.flatMap((message) => new TestServer().deliver('b', message))).toEqual([]);
});
