import { expect, test } from 'vitest';
import { computeLogColumns, foldColumns } from './log-strip.js';

test('collapses hidden indexes without renumbering the others', () => {
  expect(foldColumns(computeLogColumns(9, 6), (index) => [5, 7, 8].includes(index))).toEqual([
    { kind: 'fold', first: 1, last: 5 },
    { kind: 'index', index: 6 },
    { kind: 'fold', first: 7, last: 8 },
    { kind: 'index', index: 9 },
  ]);
});
