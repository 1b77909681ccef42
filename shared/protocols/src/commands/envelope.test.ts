import { expect, test } from 'vitest';
import { maxNodeIdLength } from '../core/index.js';
import { encodeValue, WireError } from '../encoding/index.js';
import type { StoreAnswer } from './envelope.js';
import {
  decodeAnswer,
  decodeLogCommand,
  encodeAnswer,
  encodeEnvelope,
  mayClientSubmitCommand,
  tryDecodeAnswer,
} from './index.js';

const operation = Uint8Array.of(7);
const name = 'x'.repeat(maxNodeIdLength);
const envelope = { client: name, session: 1, sequence: 1, firstUnanswered: 1, operation };

test('encodes and decodes a log entry', () => {
  expect(decodeLogCommand(encodeEnvelope(envelope))).toEqual(envelope);
});

test.each<[string, unknown]>([
  ['is not a list', { 0: 1, 1: 'a', 2: 'b' }],
  ['has a client name that is too long', [`${name}x`, 1, 1, 1, operation]],
  ['has a client name that is not a string', [1, 1, 1, 1, operation]],
  ['has session 0', ['a', 0, 1, 1, operation]],
  ['has sequence number 0', ['a', 1, 0, 1, operation]],
  ['has firstUnanswered 0', ['a', 1, 1, 0, operation]],
  ['has a fractional sequence number', ['a', 1, 1.5, 1, operation]],
  ['has no operation', ['a', 1, 1, 1]],
])('decodes an entry as null if it %s', (_what, fields) => {
  expect(decodeLogCommand(encodeValue(fields))).toBeNull();
});

test("does not let a client submit a command in another client's name", () => {
  const entries = [encodeEnvelope(envelope), operation, Uint8Array.of(0xc1)];
  expect(entries.map((entry) => mayClientSubmitCommand(name, entry))).toEqual([true, true, true]);
  expect(entries.map((entry) => mayClientSubmitCommand('other', entry))).toEqual([false, true, true]);
});

test.each<StoreAnswer>([
  { kind: 'result', result: operation },
  { kind: 'session-expired', nextSession: 3 },
  { kind: 'bad-command', why: 'so' },
])('round-trips an answer of kind $kind', (answer) => {
  expect(decodeAnswer(encodeAnswer(answer))).toEqual(answer);
});

test.each<[string, unknown]>([
  ['no list', { 0: 2 }],
  ['an unknown kind', [4, 'x']],
  ['an expiry without the next session', [2, 'x']],
  ['a result without its bytes', [1, 'x']],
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
