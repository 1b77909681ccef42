import { expect, test } from 'vitest';
import { maxNodeIdLength } from '../core/index.js';
import { encodeValue, WireError } from '../wire/index.js';
import {
  decodeAnswer,
  decodeLogCommand,
  encodeAnswer,
  encodeEnvelope,
  encodeOpenSession,
  mayClientSubmitCommand,
  type StoreAnswer,
  tryDecodeAnswer,
} from './index.js';

const operation = Uint8Array.of(7);
const name = 'x'.repeat(maxNodeIdLength);
const envelope = { client: name, session: 1, sequence: 1, firstUnanswered: 1, operation };

test('encodes and decodes both kinds of log entry: a command within a session, and a request to open a session', () => {
  expect(decodeLogCommand(encodeEnvelope(envelope))).toEqual({
    kind: 'command',
    ...envelope,
    lastEventSeen: 0,
  });
  const lastEventSeen = { ...envelope, lastEventSeen: 7 };
  expect(decodeLogCommand(encodeEnvelope(lastEventSeen))).toEqual({ kind: 'command', ...lastEventSeen });
  expect(decodeLogCommand(encodeOpenSession(name, name))).toEqual({
    kind: 'openSession',
    client: name,
    nonce: name,
  });
});

test.each<[string, unknown]>([
  ['is not a list', { 0: 1, 1: 'a', 2: 'b' }],
  ['has an unknown tag', [2, 'a', 1, 1, 1, operation]],
  ['has a client name that is too long', [0, `${name}x`, 1, 1, 1, operation]],
  ['has a client name that is not a string', [0, 1, 1, 1, 1, operation]],
  ['has session 0', [0, 'a', 0, 1, 1, operation]],
  ['has sequence number 0', [0, 'a', 1, 0, 1, operation]],
  ['has firstUnanswered 0', [0, 'a', 1, 1, 0, operation]],
  ['has a fractional sequence number', [0, 'a', 1, 1.5, 1, operation]],
  ['has no operation', [0, 'a', 1, 1, 1]],
  ['has a fractional event number', [0, 'a', 1, 1, 1, operation, 1.5]],
  ['opens a session without a client', [1, null, 'b']],
  ['opens a session with a nonce that is too long', [1, 'a', `${name}x`]],
  ['opens a session without a nonce', [1, 'a']],
])('decodes an entry as null if it %s', (_what, fields) => {
  expect(decodeLogCommand(encodeValue(fields))).toBeNull();
});

test("does not let a client submit a command in another client's name", () => {
  const entries = [encodeEnvelope(envelope), encodeOpenSession(name, ''), operation, Uint8Array.of(0xc1)];
  expect(entries.map((entry) => mayClientSubmitCommand(name, entry, true))).toEqual([true, true, true, true]);
  expect(entries.map((entry) => mayClientSubmitCommand('other', entry, true))).toEqual([
    false,
    false,
    true,
    true,
  ]);
});

test.each<StoreAnswer>([
  { kind: 'opened', session: 3 },
  { kind: 'result', result: operation },
  { kind: 'result', result: operation, update: { sessionMs: 0, events: [[1, 2, 3]] } },
  { kind: 'session-expired' },
  { kind: 'bad-command', why: 'so' },
])('round-trips an answer of kind $kind', (answer) => {
  expect(decodeAnswer(encodeAnswer(answer))).toEqual(answer);
});

test.each<[string, unknown]>([
  ['no list', { 0: 2 }],
  ['an unknown kind', [4, 'x']],
  ['a session without its number', [0, 'x']],
  ['a result without its bytes', [1, 'x']],
  ['an update with an invalid timeout', [1, operation, 'x', []]],
  ['an update without events', [1, operation, 1]],
  ['an event that is not a list', [1, operation, 1, [1]]],
  ['an event without an index', [1, operation, 1, [[1, 2]]]],
  ['a refusal without a reason', [3, 1]],
  ['a refusal whose reason is bytes', [3, operation]],
])('rejects an invalid answer: %s', (_what, fields) => {
  expect(() => decodeAnswer(encodeValue(fields))).toThrow(TypeError);
  expect(tryDecodeAnswer(encodeValue(fields))).toBeNull();
});

test('rejects an answer that cannot be decoded', () => {
  expect(() => decodeAnswer(Uint8Array.of(0xc1))).toThrow(WireError);
  expect(tryDecodeAnswer(Uint8Array.of(0xc1))).toBeNull();
});
