/*
 * Logarithms and powers that give bit-identical results in every JavaScript engine. `Math.log`, `Math.exp`
 * and `**` are "implementation-approximated" in ECMA-262, so the same seed could produce different runs in
 * different browsers. These functions use only + − × ÷, whose rounding IEEE 754 specifies.
 */

import { assert } from './assert.js';

const ln2 = Math.LN2;
/** The high part of ln 2, split off so that its integer multiples are exact. */
const ln2High = 0.6931471803691238;
const ln2Low = 1.9082149292705877e-10;
const sqrt2 = Math.SQRT2;

/** Returns 2 artanh(s) = ln((1 + s) / (1 − s)) by its power series, for |s| < 0.2. */
function twiceArtanh(s: number): number {
  const square = s * s;
  let sum = 0;
  for (let odd = 25; odd >= 1; odd -= 2) sum = sum * square + 1 / odd;
  return 2 * s * sum;
}

/** Returns the natural logarithm of `x`, which must be positive and finite. */
export function ln(x: number): number {
  assert(x > 0 && x < Number.POSITIVE_INFINITY, 'the argument of ln is finite and above 0');
  let mantissa = x;
  let exponent = 0;
  for (; mantissa >= sqrt2; mantissa /= 2) exponent += 1;
  for (; mantissa < sqrt2 / 2; mantissa *= 2) exponent -= 1;
  return exponent * ln2High + (exponent * ln2Low + twiceArtanh((mantissa - 1) / (mantissa + 1)));
}

/** Returns ln(1 + x) for x > −1. The result stays accurate when x is close to zero. */
export function ln1p(x: number): number {
  return Math.abs(x) < 0.25 ? twiceArtanh(x / (2 + x)) : ln(1 + x);
}

/** Returns e to the power of `x`. */
export function exp(x: number): number {
  const doublings = Math.round(x / ln2);
  if (doublings < -1074) return 0;
  const rest = x - doublings * ln2High - doublings * ln2Low;
  let sum = 1;
  for (let term = 16; term >= 1; term--) sum = 1 + (sum * rest) / term;
  // Scale in two steps, because 2^1024 would overflow.
  const half = Math.trunc(doublings / 2);
  return sum * 2 ** half * 2 ** (doublings - half);
}

/** Returns `base` to the power of `exponent`. `base` must be positive. */
export function power(base: number, exponent: number): number {
  return exp(exponent * ln(base));
}
