// @module-tag seeded

import { createHash } from 'node:crypto';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { exp, ln, ln1p, power } from './portable-math.js';

const closeTo = (actual: number, expected: number) =>
  expect(Math.abs(actual - expected)).toBeLessThanOrEqual(4e-16 * Math.max(Math.abs(expected), 1e-300) * 4);

test('logarithms and powers match the built-in `Math` functions to within rounding error', () => {
  fc.assert(
    fc.property(
      fc.double({ min: 1e-300, max: 1e300, noNaN: true }),
      fc.double({ min: -700, max: 700 }),
      (x, y) => {
        if (Number.isNaN(y)) return;
        closeTo(ln(x), Math.log(x));
        closeTo(exp(y), Math.exp(y));
      },
    ),
  );
  for (const x of [-0.9, -0.2, -1e-17, 1e-300, 0.1, 3]) closeTo(ln1p(x), Math.log1p(x));
  closeTo(exp(709.5), Math.exp(709.5));
  expect(exp(-800)).toBe(0);
  for (const x of [0, -1, Number.POSITIVE_INFINITY]) expect(() => ln(x)).toThrow('above 0');
  expect(power(10, 3)).toBeCloseTo(1_000, 9);
  expect(ln(1)).toBe(0);
});

test('logarithms and powers give bit-identical results in every JavaScript engine', () => {
  const all = Float64Array.from({ length: 3_000 }, (_, at) => {
    const x = (at + 1) / 77;
    return [ln(x), exp(x - 20), power(x, 0.3)][at % 3] ?? 0;
  });
  expect(createHash('sha256').update(new Uint8Array(all.buffer)).digest('hex').slice(0, 16)).toBe(
    '2f61b1d890f784fa',
  );
});
