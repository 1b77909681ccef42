import { expect, it } from 'vitest';
import { mapLine, toVisibleLines } from './source-lines.js';

it('reveals code that is disguised as a comment', () => {
  expect(toVisibleLines('// a\u2028run()\r\n\t/* \u202e */ 한글')).toEqual([
    '// a',
    'run()',
    '\t/* ‹U+202e› */ 한글',
  ]);
});

it('escapes right-to-left letters, because they reverse the displayed order of the punctuation between them', () => {
  expect(toVisibleLines('\u05d0 */ \u0627')).toEqual(['‹U+5d0› */ ‹U+627›']);
});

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
