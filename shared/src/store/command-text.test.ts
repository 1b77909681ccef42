import { expect, test } from 'vitest';
import {
  type Command,
  commandText,
  describeEntry,
  encodeEnvelope,
  encodeOpenSession,
  encodeOperation,
  entryText,
  type Json,
  parseValueText,
  sessionRenewal,
  valueText,
} from './index.js';

const entryOf = (operation: Uint8Array): Uint8Array =>
  encodeEnvelope({ client: 'ada', session: 3, sequence: 7, firstUnanswered: 7, operation });

test.each<[Json, string]>([
  ['pizza', 'pizza'],
  ['', '""'],
  ['12', '"12"'],
  [12, '12'],
  [null, 'null'],
  [{ a: [true] }, '{"a":[true]}'],
])('formats %j as %s and parses it back', (value, text) => {
  expect([valueText(value), parseValueText(text)]).toEqual([text, value]);
});

test.each<[Command, string, boolean]>([
  [{ op: 'put', path: '/a', value: 'pizza' }, 'put /a pizza', true],
  [{ op: 'cas', path: '/a', from: 1, to: '2' }, 'cas /a 1 "2"', true],
  [{ op: 'delete', path: '/a' }, 'delete /a', true],
  [{ op: 'create', path: '/a', value: 1 }, 'create /a 1', true],
  [{ op: 'create', path: '/a', value: 1, sequential: true }, 'create sequential /a 1', true],
  [{ op: 'create', path: '/a', value: 1, ephemeral: true }, 'create ephemeral /a 1', false],
  [{ op: 'watch', path: '/a', of: 'children' }, 'watch children /a', false],
])('formats %j, and attributes it to its client if it is a lasting write', (command, text, isLasting) => {
  const entry = entryOf(encodeOperation(command));
  expect([commandText(command), entryText(entry)]).toEqual([text, text]);
  expect(describeEntry(entry)).toEqual(isLasting ? { author: 'ada', text, request: '3/7' } : null);
});

test.each([
  ['the opening of a session', encodeOpenSession('ada', 'nonce')],
  ['a renewal', entryOf(sessionRenewal)],
  ['a malformed operation', entryOf(Uint8Array.of(0xc1))],
  ['a malformed entry', Uint8Array.of(0xc1)],
])('has no text for %s', (_, entry) => {
  expect([entryText(entry), describeEntry(entry)]).toEqual([null, null]);
});
