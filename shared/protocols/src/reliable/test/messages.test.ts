import { expect, describe as group, test } from 'vitest';
import { encodeTestPayload } from '../../../testing/index.js';
import { describeMessage, parseMessage, type ReliableMessage } from '../messages.js';

const payload = encodeTestPayload('x');
const message = { origin: 'b', originIncarnation: 2, sequence: 3, payload };
const holding = { origin: 'b', upTo: 2, ahead: [4] };
const messages: readonly ReliableMessage[] = [
  { type: 'broadcast', messages: [message, { ...message, sequence: 4 }] },
  { type: 'relay', messages: [message] },
  { type: 'acknowledge', holdings: [holding] },
  { type: 'digest', holdings: [holding], asks: true },
  { type: 'dropped', holdings: [holding] },
];
const holdings = (one: object): object => ({ type: 'acknowledge', holdings: [{ ...holding, ...one }] });
const many = <T>(count: number, one: T): T[] => Array.from({ length: count }, () => one);

group('reliable broadcast messages', () => {
  test.each(messages)('parsing a valid $type message returns it unchanged', (one) => {
    expect(parseMessage(one)).toEqual(one);
  });

  test.each([
    ['no messages', { type: 'broadcast', messages: [] }],
    ['too many broadcasts', { type: 'relay', messages: many(65, message) }],
    ['sequence number 0', { type: 'relay', messages: [{ ...message, sequence: 0 }] }],
    ['incarnation 0', { type: 'relay', messages: [{ ...message, originIncarnation: 0 }] }],
    [
      'a payload that is too large',
      { type: 'relay', messages: [{ ...message, payload: new Uint8Array(65_537) }] },
    ],
    ['too many holdings', { type: 'digest', holdings: many(257, holding), asks: false }],
    ['a watermark below 0', holdings({ upTo: -1 })],
    ['too many numbers ahead of the watermark', holdings({ ahead: many(1_025, 5) })],
    ['a non-boolean asks field', { type: 'digest', holdings: [], asks: 1 }],
    ['an unknown type', { type: 'gossip' }],
  ])('rejects a message with %s', (_what, given) => {
    expect(() => parseMessage(given)).toThrow();
  });

  test('summarises a message for display by its type and its first item', () => {
    expect(messages.map(describeMessage)).toEqual([
      { kind: 'Broadcast', epoch: 0, entries: 2, summary: { origin: 'b', sequence: 3 } },
      { kind: 'Relay', epoch: 0, entries: 1, summary: { origin: 'b', sequence: 3 } },
      { kind: 'Acknowledge', epoch: 0, entries: 0, answer: 'yes', summary: { origin: 'b', upTo: 2 } },
      { kind: 'Digest', epoch: 0, entries: 0, summary: { origins: 1, asks: true } },
      { kind: 'Dropped', epoch: 0, entries: 0, answer: 'no', summary: { origins: 1 } },
    ]);
    const empty: ReliableMessage = { type: 'acknowledge', holdings: [] };
    expect(describeMessage(empty).summary).toEqual({ origin: null, upTo: null });
  });
});
