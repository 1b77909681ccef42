import { decidedLengthMax, previewMax } from '@quorate/shared/trace';
import { shortened } from '@quorate/shared/wire';
import { expect, test } from 'vitest';
import { coverOf } from './cover.js';

test.each([
  ['Ada’s Pizza is decided.', 'Ada’s *** is decided.'],
  ['put /lunch ｐｉｚｚａ', 'put /lunch ***'],
  ['pizza가 결정되었습니다', '***가 결정되었습니다'],
  ['“PIZZA”, again', '“***”, again'],
  ['piz…', '***'],
  ['pizzas, p…', 'pizzas, p…'],
  ['Pause…', 'Pause…'],
])('with “pizza” hidden, redacts “%s” to “%s”', (text, shown) => {
  expect(coverOf(['pizza'])(text)).toBe(shown);
});

test('gives two hidden words different placeholders and redacts the longer one in full', () => {
  const cover = coverOf(['tea', 'green tea']);
  expect(cover('tea, green tea')).toBe('***, ***²');
});

test.each([previewMax, decidedLengthMax])(
  'redacts the full text when the hidden word was truncated to %i characters',
  (most) => {
    const long = 'what a long story '.repeat(5);
    const told = shortened(long, most);
    expect(coverOf([told])(`Ada: ${long}`)).toBe('Ada: ***');
  },
);

test('does not treat a word that the user ended with dots as a truncated prefix', () => {
  for (const word of ['no...', 'no…'])
    expect(['Nobody leads.', 'no', 'No... '].map(coverOf([word]))).toEqual(['Nobody leads.', 'no', '*** ']);
});

test('ignores invisible characters in both the hidden word and the displayed text', () => {
  expect(coverOf(['a\n\nthe'])('put /lunch a\n\nthe')).toBe('put /lunch ***');
  expect(coverOf(['a\n\nthe'])('Nobody leads the class')).toBe('Nobody leads the class');
  expect(coverOf(['pizza'])('Ada’s piz\u2069z\u200Ba')).toBe('Ada’s ***');
  expect(coverOf(['piz\u2069za'])('Ada’s pizza')).toBe('Ada’s ***');
});

test('redacts a numeric value both as `count = 18` and in its put command', () => {
  const cover = coverOf(['count = 18']);
  expect(['count = 18', 'put /class/count 18', '18 are here'].map(cover)).toEqual([
    '***',
    'put /class/***',
    '18 are here',
  ]);
});

test.each(['.*x', '(x', '[a-', '\\w', 'a|b', 'x…', '😀', 'a'.repeat(64), '({x'.repeat(21)])(
  'matches the hidden word “%s” literally instead of as a regular expression',
  (word) => {
    const cover = coverOf([word]);
    expect(cover('Nobody leads')).toBe('Nobody leads');
    expect(cover(`put /lunch ${word}`)).toBe('put /lunch ***');
  },
);
