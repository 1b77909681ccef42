import { expect, test } from 'vitest';
import { getNameInitial } from './initial.js';

test.each([
  [' ada', 'A'],
  ['🇰🇷 Minji', '🇰🇷'],
  ['👩🏽‍💻 Ada', '👩🏽‍💻'],
  ['e\u0301mile', 'E\u0301'],
  ['', '?'],
])('the initial of “%s” is “%s”', (name, initial) => {
  expect(getNameInitial(name)).toBe(initial);
});
