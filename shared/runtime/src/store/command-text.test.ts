import { type Command, encodeEnvelope, type Json, noOperation } from '@quorate/protocols/commands';
import { expect, test } from 'vitest';
import {
  describeEntry,
  encodeOperation,
  formatCommandText,
  formatLogEntryText,
  formatValueText,
  parseValueText,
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

test.each<[Command, string]>([
  [{ op: 'put', path: '/a', value: 'pizza' }, 'put /a pizza'],
  [{ op: 'cas', path: '/a', from: 1, to: '2' }, 'cas /a 1 "2"'],
  [{ op: 'delete', path: '/a' }, 'delete /a'],
])('formats the command %j as a user would type it', (command, text) => {
  const entry = entryOf(encodeOperation(command));
  expect([formatCommandText(command), formatLogEntryText(entry)]).toEqual([text, text]);
  expect(describeEntry(entry)).toEqual({ author: 'ada', text, request: '3/7' });
});

test.each([
  ['a no-op', entryOf(noOperation)],
  ['a malformed operation', entryOf(Uint8Array.of(0xc1))],
  ['a malformed entry', Uint8Array.of(0xc1)],
])('returns no display text for a log entry that holds %s', (_, entry) => {
  expect([formatLogEntryText(entry), describeEntry(entry)]).toEqual([null, null]);
});
