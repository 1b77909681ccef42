import { encodeOperation, isValidUserPath, parseCommand } from '@quorate/runtime/store';
import { describe, expect, it } from 'vitest';
import { encodeValue, WireError } from '../encoding/index.js';
import { checkCommand, isValidStorePath } from './command.js';
import {
  CommandError,
  type CommandResult,
  decodeOperation,
  decodeResult,
  encodeCommandRejection,
  storeLimits,
} from './index.js';

const deep = (depth: number): unknown => (depth === 0 ? 0 : [deep(depth - 1)]);
const nested = (depth: number): unknown => (depth === 0 ? 0 : { a: nested(depth - 1) });
const pathOf = (depth: number): string => '/a'.repeat(depth);
/** Returns text of the given byte length that starts with a byte-order mark, as some editors produce. */
const marked = (bytes: number): string => `\ufeff${'x'.repeat(bytes - 3)}`;

describe('command validation', () => {
  it.each<[string, unknown]>([
    ['a get', { op: 'get', path: '/a' }],
    [
      'a put with every option',
      { op: 'put', path: '/Klasse/Größe_1.b-c/한국', value: { a: [1, null, 'x', true, 1.5] }, ifVersion: 0 },
    ],
    ['a delete at the maximum depth', { op: 'delete', path: pathOf(16), ifVersion: 3 }],
    ['a cas', { op: 'cas', path: '/a', from: null, to: [] }],
    [
      'an object without a prototype',
      { op: 'put', path: '/a', value: Object.assign(Object.create(null), { a: 1 }) },
    ],
    ['a list of the root', { op: 'list', path: '/' }],
    ['a value at the maximum depth', { op: 'put', path: '/a', value: deep(32) }],
    ['short text with a byte-order mark', { op: 'put', path: '/a', value: { [marked(200)]: marked(200) } }],
    [
      'a value of the maximum size',
      { op: 'put', path: '/a', value: 'x'.repeat(storeLimits.maxValueBytes - 3) },
    ],
  ])('round-trips %s', (_, command) => {
    expect(decodeOperation(encodeOperation(command))).toEqual(command);
  });

  it('rejects control characters, line separators and direction overrides in a path', () => {
    const taken = [0x20, 0x7e, 0xa0, 0x2027, 0x202f, 0x2065, 0x206a];
    const refused = [0x00, 0x1f, 0x7f, 0x9f, 0x2028, 0x202e, 0x2066, 0x2069];
    const isTaken = (code: number): boolean => isValidStorePath(`/a${String.fromCharCode(code)}`);
    expect([taken.filter(isTaken), refused.filter(isTaken)]).toEqual([taken, []]);
  });

  it('replicas accept a path of 1 to 16 segments, whatever the Unicode categories of its characters', () => {
    const taken = ['/a', '/☺ b/e\u0301', pathOf(16), `/${'x'.repeat(4_111)}`];
    const refused = ['', 'a', 'a/b', '/a/', '//a', '/a//b', pathOf(17), '/x\ud800', `/${'x'.repeat(4_112)}`];
    expect([taken.filter(isValidStorePath), refused.filter(isValidStorePath)]).toEqual([taken, []]);
    for (const path of taken) expect(checkCommand({ op: 'list', path })).toEqual({ op: 'list', path });
    for (const path of refused) expect(() => checkCommand({ op: 'list', path })).toThrow(CommandError);
  });

  it('treats `ifVersion: undefined` as if the field were absent', () => {
    expect(decodeOperation(encodeOperation({ op: 'delete', path: '/a', ifVersion: undefined }))).toEqual({
      op: 'delete',
      path: '/a',
    });
  });

  it.each<[string, unknown, string]>([
    ['no object', 'get /a', 'op is one of'],
    ['nothing', null, 'op is one of'],
    ['a path that is not a string', { op: 'get', path: 7 }, 'looks like /class/a'],
    ['an unknown op', { op: 'inc', path: '/a' }, 'op is one of get, put, delete, cas, list'],
    ['no path', { op: 'get' }, 'path is missing'],
    ['a path without its slash', { op: 'get', path: 'a' }, 'looks like /class/a'],
    ['a path that ends in a slash', { op: 'get', path: '/a/' }, 'looks like /class/a'],
    ['a path with a space', { op: 'get', path: '/a b' }, 'looks like /class/a'],
    ['a path with a space further up', { op: 'get', path: '/a b/c' }, 'looks like /class/a'],
    ['a path too deep', { op: 'get', path: pathOf(17) }, 'up to 16 parts'],
    ['a part too long', { op: 'get', path: `/${'x'.repeat(65)}` }, '1 to 64 letters'],
    ['a path with a symbol', { op: 'get', path: '/☺' }, '1 to 64 letters'],
    ['the root, which holds no value', { op: 'get', path: '/' }, 'looks like /class/a'],
    ['no value', { op: 'put', path: '/a' }, 'value is missing'],
    ['a value that is not JSON', { op: 'put', path: '/a', value: () => 1 }, 'value is JSON'],
    ['NaN in a list', { op: 'put', path: '/a', value: [1, Number.NaN] }, 'value is JSON'],
    ['NaN in an object', { op: 'put', path: '/a', value: { a: 1, b: Number.NaN } }, 'value is JSON'],
    ['binary data', { op: 'put', path: '/a', value: new Uint8Array(1) }, 'value is JSON'],
    ['a date', { op: 'put', path: '/a', value: new Date(0) }, 'value is JSON'],
    ['a lone surrogate', { op: 'put', path: '/a', value: 'x\ud83d' }, 'value is JSON'],
    ['long text with a byte-order mark', { op: 'put', path: '/a', value: [marked(201)] }, 'value is JSON'],
    [
      'a long key with a byte-order mark',
      { op: 'put', path: '/a', value: { [marked(201)]: 1 } },
      'value is JSON',
    ],
    [
      'a key that would change the prototype',
      { op: 'put', path: '/a', value: JSON.parse('{"__proto__":1}') },
      'value is JSON',
    ],
    ['a value too deep', { op: 'put', path: '/a', value: deep(33) }, 'value is JSON'],
    ['objects too deep', { op: 'put', path: '/a', value: nested(33) }, 'value is JSON'],
    ['a gap in a list', { op: 'put', path: '/a', value: [undefined] }, 'value is JSON'],
    [
      'a value too large',
      { op: 'put', path: '/a', value: 'x'.repeat(storeLimits.maxValueBytes) },
      'at most 16384 bytes',
    ],
    ['a cas without from', { op: 'cas', path: '/a', to: 1 }, 'from is missing'],
    ['a negative version', { op: 'put', path: '/a', value: 1, ifVersion: -1 }, 'ifVersion'],
    [
      'a fractional version',
      { op: 'put', path: '/a', value: 1, ifVersion: 0.5 },
      'ifVersion is a whole number',
    ],
    [
      'a version that is a string',
      { op: 'put', path: '/a', value: 1, ifVersion: '1' },
      'ifVersion is a number',
    ],
    ['an extra field', { op: 'get', path: '/a', value: 1 }, 'does not belong to this command'],
  ])('rejects an invalid command with a helpful message: %s', (_, command, why) => {
    expect(() => encodeOperation(command)).toThrow(CommandError);
    expect(() => encodeOperation(command)).toThrow(why);
  });

  it('normalises a path to NFC and allows combining marks', () => {
    expect(parseCommand({ op: 'get', path: '/e\u0301' })).toEqual({ op: 'get', path: '/\u00e9' });
    expect(parseCommand({ op: 'get', path: '/ห้อง/कक्षा' }).path).toBe('/ห้อง/कक्षा');
    expect(['/\u00e9', '/e\u0301'].map(isValidUserPath)).toEqual([true, false]);
  });

  it('rejects a circular value', () => {
    const value: unknown[] = [];
    value.push(value);
    expect(() => encodeOperation({ op: 'put', path: '/a', value })).toThrow(CommandError);
  });
});

describe('result decoding', () => {
  const results: CommandResult[] = [
    { ok: true, op: 'get', path: '/a', value: { x: 1 }, version: 2 },
    { ok: true, op: 'put', path: '/a', version: 1, index: 9 },
    { ok: true, op: 'delete', path: '/a', existed: false, index: 9 },
    { ok: true, op: 'list', path: '/', paths: ['/a'] },
    { ok: false, op: 'cas', path: '/a', reason: 'value-mismatch', value: null, version: 0 },
  ];

  it.each(results)('round-trips the result of $op', (result) => {
    expect(decodeResult(encodeValue(result))).toEqual(result);
  });

  it('throws a `CommandError` when the result says that the store rejected the command', () => {
    expect(() => decodeResult(encodeCommandRejection('not this'))).toThrow(new CommandError('not this'));
  });

  it.each<[string, unknown]>([
    ['nothing', null],
    ['a get without a value', { ok: true, op: 'get', path: '/a', version: 1 }],
    ['a get that failed', { ok: false, op: 'get', path: '/a', reason: 'full', value: null, version: 1 }],
    ['a list of numbers', { ok: true, op: 'list', path: '/', paths: [1] }],
    ['an unknown reason', { ok: false, op: 'put', path: '/a', reason: 'why not', value: null, version: 0 }],
  ])('rejects an invalid result: %s', (_, given) => {
    expect(() => decodeResult(encodeValue(given))).toThrow(WireError);
  });
});
