import { expect, test } from 'vitest';
import { abbreviateNames, elideCommonPrefix } from './abbreviate.js';

test('abbreviates a long name to its shortest unique form', () => {
  const names = ['Ms Kim-Hernández (room 204)', 'Lea', 'Maximilian Alexander', 'Wolfgang Amadeus Huber'];
  expect(abbreviateNames(names)).toEqual(['Ms Kim-Hernández', 'Lea', 'Maximilian', 'Wolfgang']);
  expect(abbreviateNames([...names, 'Maximilian Alexandrov'])).toEqual([
    'Ms Kim-Hernández',
    'Lea',
    'M. Alexander',
    'Wolfgang',
    'M. Alexandrov',
  ]);
  const same = ['Donaudampfschifffahrt 1', 'Donaudampfschifffahrt 2', 'Lea'];
  expect(new Set(abbreviateNames(same)).size).toBe(3);
});

test('keeps the differing end of long texts that share a prefix', () => {
  const words = ['spaghetti with tomatoes and basil', 'spaghetti with tomatoes and onion', 'tea'];
  expect(words.map((word) => elideCommonPrefix(word, words))).toEqual(['spa…basil', 'spa…onion', 'tea']);
});

test('keeps flags whole in initials and around an elided prefix', () => {
  expect(abbreviateNames(['🇰🇷Maximilian Huber', '🇰🇷Maximilian Weber'])).toEqual(['🇰🇷. Huber', '🇰🇷. Weber']);
  const words = [`${'🇰🇷'.repeat(9)}🇩🇪`, `${'🇰🇷'.repeat(9)}🇩🇰`];
  expect(words.map((word) => elideCommonPrefix(word, words))).toEqual(['🇰🇷🇰🇷🇰🇷…🇰🇷🇰🇷🇰🇷🇩🇪', '🇰🇷🇰🇷🇰🇷…🇰🇷🇰🇷🇰🇷🇩🇰']);
});
