import { formatCommandText, formatValueText } from '@quorate/runtime/store';
import { describe, expect, it } from 'vitest';
import { parseCommand } from './parse-command.js';

const commandOf = (line: string): unknown => {
  const parsed = parseCommand(line);
  return parsed.ok ? parsed.command : parsed.problem;
};

describe('parseCommand', () => {
  it('parses each command, reading values as JSON and falling back to text', () => {
    expect(commandOf('put /class/a 42')).toEqual({ op: 'put', path: '/class/a', value: 42 });
    expect(commandOf('  PUT /a hello there ')).toEqual({ op: 'put', path: '/a', value: 'hello there' });
    expect(commandOf('put /a {"x": [1, 2]}')).toEqual({ op: 'put', path: '/a', value: { x: [1, 2] } });
    expect(commandOf('get /a')).toEqual({ op: 'get', path: '/a' });
    expect(commandOf('delete /a')).toEqual({ op: 'delete', path: '/a' });
    expect(commandOf('list /')).toEqual({ op: 'list', path: '/' });
    expect(commandOf('cas /a 42 "four two"')).toEqual({ op: 'cas', path: '/a', from: 42, to: 'four two' });
  });

  it('reports the specific problem with an invalid line', () => {
    expect(commandOf('')).toBe('empty');
    expect(commandOf('push /a 1')).toBe('unknown');
    expect(commandOf('get lunch')).toBe('unknown');
    expect(commandOf('list')).toBe('unknown');
    expect(commandOf('put class/a 1')).toBe('path');
    expect(commandOf('put /a')).toBe('value');
    expect(commandOf('cas /a 1')).toBe('cas');
    expect(commandOf('get /a /b')).toBe('extra');
  });

  it('rejects numbers that would lose precision, but accepts strings that contain them', () => {
    for (const typed of [
      '12345678901234567890',
      '[1, 0.12345678901234567890]',
      '1e999',
      '{"a": 9007199254740993}',
    ])
      expect(commandOf(`put /a ${typed}`), typed).toBe('number');
    expect(commandOf('cas /a 1 12345678901234567890')).toBe('number');
    const kept = [
      '9007199254740991',
      '0.1',
      '-1.50',
      '1e21',
      '0',
      '-0.0',
      '1200',
      '"12345678901234567890"',
      'no 12345678901234567890',
    ];
    for (const typed of kept) expect(commandOf(`put /a ${typed}`), typed).toMatchObject({ op: 'put' });
  });

  it('parses a formatted value back to the original value', () => {
    for (const value of ['text', '42', '', null, true, 3.5, [1, 'x'], { a: 1 }]) {
      expect(commandOf(`put /a ${formatValueText(value)}`)).toEqual({ op: 'put', path: '/a', value });
    }
    expect(formatCommandText({ op: 'cas', path: '/a', from: 1, to: 'x' })).toBe('cas /a 1 x');
  });
});
