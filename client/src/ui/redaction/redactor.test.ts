import { truncateText } from '@quorate/protocols/core';
import { maxPayloadPreviewLength } from '@quorate/protocols/encoding';
import { maxCommandTextLength } from '@quorate/runtime/trace';
import { expect, test } from 'vitest';
import { createRedactor } from './redactor.js';

test.each([
  ['Ada’s Pizza is decided.', 'Ada’s *** is decided.'],
  ['put /lunch ｐｉｚｚａ', 'put /lunch ***'],
  ['pizza가 결정되었습니다', '***가 결정되었습니다'],
  ['“PIZZA”, again', '“***”, again'],
  ['piz…', '***'],
  ['pizzas, p…', 'pizzas, p…'],
  ['Pause…', 'Pause…'],
])('with “pizza” hidden, redacts “%s” to “%s”', (text, shown) => {
  expect(createRedactor(['pizza'])(text)).toBe(shown);
});

test('gives two hidden words different placeholders, even when one contains the other', () => {
  const redact = createRedactor(['tea', 'green tea']);
  expect(redact('tea, green tea')).toBe('***, ***²');
});

test.each([maxPayloadPreviewLength, maxCommandTextLength])(
  'redacts a long text completely when the word to hide is that text truncated to %i characters',
  (most) => {
    const long = 'what a long story '.repeat(5);
    const truncated = truncateText(long, most);
    expect(createRedactor([truncated])(`Ada: ${long}`)).toBe('Ada: ***');
  },
);

test('hiding “no...” does not redact other words that start with “no”', () => {
  for (const word of ['no...', 'no…'])
    expect(['Nobody leads.', 'no', 'No... '].map(createRedactor([word]))).toEqual([
      'Nobody leads.',
      'no',
      '*** ',
    ]);
});

test('ignores invisible characters in both the hidden word and the displayed text', () => {
  expect(createRedactor(['a\n\nthe'])('put /lunch a\n\nthe')).toBe('put /lunch ***');
  expect(createRedactor(['a\n\nthe'])('Nobody leads the class')).toBe('Nobody leads the class');
  expect(createRedactor(['pizza'])('Ada’s piz\u2069z\u200Ba')).toBe('Ada’s ***');
  expect(createRedactor(['piz\u2069za'])('Ada’s pizza')).toBe('Ada’s ***');
});

test('with “count = 18” hidden, also redacts the command `put /class/count 18` but not an unrelated 18', () => {
  const redact = createRedactor(['count = 18']);
  expect(['count = 18', 'put /class/count 18', '18 are here'].map(redact)).toEqual([
    '***',
    'put /class/***',
    '18 are here',
  ]);
});

test.each(['.*x', '(x', '[a-', '\\w', 'a|b', 'x…', '😀', 'a'.repeat(64), '({x'.repeat(21)])(
  'matches the hidden word “%s” literally instead of as a regular expression',
  (word) => {
    const redact = createRedactor([word]);
    expect(redact('Nobody leads')).toBe('Nobody leads');
    expect(redact(`put /lunch ${word}`)).toBe('put /lunch ***');
  },
);

test('redacts a long text whose truncation dropped a whole emoji sequence', () => {
  const long = `${'a'.repeat(maxCommandTextLength - 8)}👩‍👩‍👧‍👦 and more`;
  const truncated = truncateText(long, maxCommandTextLength);
  expect(truncated).toMatch(/a…$/);
  expect(createRedactor([truncated])(`Ada: ${long}`)).toBe('Ada: ***');
});
