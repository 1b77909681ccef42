import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { getValueColour } from './theme.js';

test('gives the first 21 values distinct colours in both themes', () => {
  const tokens = readFileSync(new URL('./styles/tokens.css', import.meta.url), 'utf8');
  const names = Array.from({ length: 21 }, (_, i) => getValueColour(i + 1).slice('var('.length, -1));
  const colours = names.map((name) =>
    [...tokens.matchAll(new RegExp(`${name}: (#\\w{6});`, 'g'))].map(([, hex]) => hex),
  );
  for (const theme of [0, 1]) {
    const inTheme = colours.map((each) => each[theme]);
    expect(inTheme).not.toContain(undefined);
    expect(new Set(inTheme).size).toBe(21);
  }
});
