import { expect, test } from 'vitest';
import { createMalformedMessages, encodeTestPayload } from '../../../testing/index.js';
import { InvalidMessageError, maxCounter } from '../../core/index.js';
import { type PaxosMessage, parseMessage } from '../messages.js';
import { maxValueBytesLimit } from '../options.js';

const value = { by: 'b', payload: encodeTestPayload('red') };
const proposal = { ballot: 1, value };
const messages: readonly PaxosMessage[] = [
  { type: 'prepare', ballot: maxCounter },
  { type: 'promise', ballot: 1, accepted: null },
  { type: 'promise', ballot: 4, accepted: proposal },
  { type: 'accept', ...proposal },
  { type: 'accepted', ...proposal },
  { type: 'refused', ballot: 1, promised: 2 },
  { type: 'ask' },
  { type: 'chosen', ...proposal },
  { type: 'propose', value },
];

test.each(messages)('parses a valid $type message unchanged', (message) => {
  expect(parseMessage(message)).toEqual(message);
});

test.each(messages)('rejects a $type message with a missing, extra or invalid field', (message) => {
  const fields = Object.keys(message).filter((field) => field !== 'type');
  const changed = [
    ...createMalformedMessages(message),
    ...fields
      .filter((field) => field !== 'value' && field !== 'accepted')
      .map((field) => ({ ...message, [field]: 0 })),
    ...('value' in message
      ? [
          { ...message, value: { by: 'b', payload: new Uint8Array(maxValueBytesLimit + 1) } },
          { ...message, value: {} },
        ]
      : []),
  ];
  for (const each of changed) expect(() => parseMessage(each)).toThrow(InvalidMessageError);
});

test('accepts a value of the maximum configurable size', () => {
  const largest = { by: 'b', payload: new Uint8Array(maxValueBytesLimit) };
  expect(parseMessage({ type: 'propose', value: largest }).type).toBe('propose');
});
