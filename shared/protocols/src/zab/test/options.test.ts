import { expect, test } from 'vitest';
import { parseOptions } from '../options.js';

test('rejects an `initLimit` option that is smaller than `syncLimit`', () => {
  expect(parseOptions({ syncLimit: 8, initLimit: 8 }).initLimit).toBe(8);
  expect(() => parseOptions({ syncLimit: 9, initLimit: 8 })).toThrow('syncLimit must not be above initLimit');
});
