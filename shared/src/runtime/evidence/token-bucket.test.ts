import { expect, test } from 'vitest';
import { PerNodeRateLimiter } from './token-bucket.js';

/** Returns how many of ten attempts at this time are allowed. */
const spent = (tokens: PerNodeRateLimiter, node: string, nowMs: number): number =>
  Array.from({ length: 10 }, () => tokens.tryConsume(node, nowMs)).filter((isWithin) => isWithin).length;

test('allows each node a burst of requests, and refills its tokens over one second up to the burst size', () => {
  const tokens = new PerNodeRateLimiter(4);
  expect(spent(tokens, 'a', 5_000)).toBe(4);
  expect(spent(tokens, 'a', 5_249)).toBe(0);
  expect(spent(tokens, 'a', 5_250)).toBe(1);
  expect(spent(tokens, 'a', 6_000)).toBe(3);
  expect(spent(tokens, 'b', 6_000)).toBe(4);
  expect(spent(tokens, 'a', 90_000)).toBe(4);
});

test('neither adds nor removes tokens when the clock goes backwards', () => {
  const tokens = new PerNodeRateLimiter(4);
  tokens.tryConsume('a', 5_000);
  expect(spent(tokens, 'a', 1_000)).toBe(3);
});
