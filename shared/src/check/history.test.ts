import { describe, expect, it } from 'vitest';
import { InvalidHistoryError, parseHistory } from './history.js';

const line = {
  op: 1,
  process: 'p',
  type: 'invoke',
  f: 'put',
  key: '/a',
  value: { x: [1] },
  ifVersion: 2,
  timeMs: 1.5,
};

describe('parseHistory', () => {
  it('parses one JSON object per line and skips empty lines', () => {
    const done = { ...line, type: 'ok' };
    expect(parseHistory(`\n${JSON.stringify(line)}\r\n\n${JSON.stringify(done)}\n`)).toEqual([line, done]);
    expect(parseHistory('')).toEqual([]);
  });

  it.each([
    ['invalid JSON', '{', 'line 2 is not JSON'],
    ['a value that is not an object', '7', 'line 2: the line'],
    ['an unknown type', JSON.stringify({ ...line, type: 'done' }), 'line 2: type'],
    ['an unknown operation', JSON.stringify({ ...line, f: 'inc' }), 'line 2: f'],
    ['a time that is not a number', JSON.stringify({ ...line, timeMs: 'now' }), 'line 2: timeMs'],
    ['a missing value', JSON.stringify({ ...line, value: undefined }), 'line 2: value'],
  ])('rejects %s and reports the line number', (_, bad, why) => {
    const text = `${JSON.stringify(line)}\n${bad}`;
    expect(() => parseHistory(text)).toThrow(InvalidHistoryError);
    expect(() => parseHistory(text)).toThrow(why);
  });
});
