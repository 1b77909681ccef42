import { expect, test } from 'vitest';
import { fillTemplate } from './wording.js';

test('adapts a Korean particle to the fact before it, and leaves other endings alone', () => {
  expect(fillTemplate('{a}가 {b}을 {a}와의 {b}이므로', { a: '하준', b: '민지' })).toBe(
    '하준이 민지를 하준과의 민지이므로',
  );
});

test('expands neither unknown placeholders nor those in a student’s name', () => {
  expect(fillTemplate('{constructor} {a} {b}', { a: '{b}', b: ['x', 'y'] })).toBe(
    '{constructor} {b} x and y',
  );
});

test('limits the length of a text that repeats a large fact', () => {
  expect(fillTemplate('{a}'.repeat(2_500), { a: 'x'.repeat(8_000) })).toHaveLength(2_000);
});
