import { expect, test } from 'vitest';
import {
  type Command,
  describeEntry,
  encodeEnvelope,
  encodeOpenSession,
  encodeOperation,
  formatCommandText,
  formatLogEntryText,
  formatValueText,
  type Json,
  parseValueText,
  sessionRenewalOperation,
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
  expect([formatValueText(value), parseValueText(text)]).toEqual([text, value]);
});

test.each<[Command, string, boolean]>([
  [{ op: 'put', path: '/a', value: 'pizza' }, 'put /a pizza', true],
  [{ op: 'cas', path: '/a', from: 1, to: '2' }, 'cas /a 1 "2"', true],
  [{ op: 'delete', path: '/a' }, 'delete /a', true],
  [{ op: 'create', path: '/a', value: 1 }, 'create /a 1', true],
  [{ op: 'create', path: '/a', value: 1, sequential: true }, 'create sequential /a 1', true],
  [{ op: 'create', path: '/a', value: 1, ephemeral: true }, 'create ephemeral /a 1', false],
  [{ op: 'watch', path: '/a', of: 'children' }, 'watch children /a', false],
])('formats the command %j as a user would type it', (command, text, isLasting) => {
  const entry = entryOf(encodeOperation(command));
  expect([formatCommandText(command), formatLogEntryText(entry)]).toEqual([text, text]);
  expect(describeEntry(entry)).toEqual(isLasting ? { author: 'ada', text, request: '3/7' } : null);
});

test.each([
  ['the opening of a session', encodeOpenSession('ada', 'nonce')],
  ['a renewal', entryOf(sessionRenewalOperation)],
  ['a malformed operation', entryOf(Uint8Array.of(0xc1))],
  ['a malformed entry', Uint8Array.of(0xc1)],
])('returns no display text for a log entry that holds %s', (_, entry) => {
  expect([formatLogEntryText(entry), describeEntry(entry)]).toEqual([null, null]);
});
