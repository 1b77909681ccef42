import { expect, describe as group, test } from 'vitest';
import { encodeTestPayload } from '../../../testing/index.js';
import { type BestEffortMessage, describeMessage, parseMessage } from '../messages.js';

const broadcast: BestEffortMessage = {
  type: 'broadcast',
  originIncarnation: 2,
  sequence: 3,
  base: 1,
  payload: encodeTestPayload('xy'),
};
const acknowledge: BestEffortMessage = { type: 'acknowledge', originIncarnation: 2, sequence: 3 };
const naming: BestEffortMessage = { ...acknowledge, reaches: ['b', 'c'] };

group('best-effort broadcast messages', () => {
  test.each([broadcast, acknowledge, naming])(
    'parsing a valid $type message returns it unchanged',
    (message) => {
      expect(parseMessage(message)).toEqual(message);
    },
  );

  test.each([
    ['sequence number 0', { ...broadcast, sequence: 0 }],
    ['incarnation 0', { ...acknowledge, originIncarnation: 0 }],
    ['base 0', { ...broadcast, base: 0 }],
    ['a string payload', { ...broadcast, payload: 'xy' }],
    ['an extra field', { ...acknowledge, more: 1 }],
    ['too many listed peers', { ...acknowledge, reaches: Array.from({ length: 257 }, () => 'b') }],
    ['an unknown type', { ...acknowledge, type: 'digest' }],
  ])('rejects a message with %s', (_what, given) => {
    expect(() => parseMessage(given)).toThrow();
  });

  test('the display summary of a message contains its id, and for a broadcast also the payload size', () => {
    expect([broadcast, naming].map(describeMessage)).toEqual([
      { kind: 'Broadcast', epoch: 0, entries: 1, summary: { originIncarnation: 2, sequence: 3, bytes: 2 } },
      {
        kind: 'Acknowledge',
        epoch: 0,
        entries: 0,
        answer: 'yes',
        summary: { originIncarnation: 2, sequence: 3 },
      },
    ]);
  });
});
