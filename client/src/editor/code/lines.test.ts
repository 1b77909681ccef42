import { expect, it } from 'vitest';
import { mapLine } from './lines.js';

it.each([
  ['a line before an edit', 'aab', 'aac', 2, 2],
  ['a line after an insertion', 'abb', 'xxabb', 2, 4],
  ['a line between two edits', 'abc', 'xybz', 2, 3],
  ['an edited line', 'abc', 'axc', 2, null],
  ['an ambiguous line', 'abbc', 'xbz', 2, null],
  ['a line that does not exist', 'ab', 'ab', 999, null],
])('maps %s', (_, before, after, line, expected) => {
  expect(mapLine([...before].join('\n'), [...after].join('\n'), line)).toBe(expected);
});
