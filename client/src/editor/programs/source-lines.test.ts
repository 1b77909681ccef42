import { expect, it } from 'vitest';
import { toVisibleLines } from './source-lines.js';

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
