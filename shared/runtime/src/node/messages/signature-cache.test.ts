import { describe, expect, it } from 'vitest';
import { SignatureCache } from './signature-cache.js';

/** Returns a distinct signature for each number. */
const signature = (number: number): Uint8Array => Uint8Array.of(number >> 8, number & 0xff);
const statement = (size: number, first = 1): Uint8Array => new Uint8Array(size).fill(first, 0, 1);

describe('SignatureCache', () => {
  it('reports a hit only if both the signed bytes and the signature are identical', () => {
    const cache = new SignatureCache();
    cache.add(statement(10), signature(1));
    expect(cache.has(statement(10), signature(1))).toBe(true);
    expect(cache.has(statement(10, 2), signature(1))).toBe(false);
    expect(cache.has(statement(10), signature(2))).toBe(false);
  });

  it('caches statements of up to 4 KiB', () => {
    const cache = new SignatureCache();
    for (const size of [4_096, 4_097]) cache.add(statement(size), signature(size));
    expect([4_096, 4_097].map((size) => cache.has(statement(size), signature(size)))).toEqual([true, false]);
  });

  it('evicts the oldest entries once the cache exceeds 4 MiB', () => {
    const cache = new SignatureCache();
    const size = 4_096 - signature(0).length;
    const add = (number: number): void => cache.add(statement(size), signature(number));
    const isCached = (number: number): boolean => cache.has(statement(size), signature(number));
    for (let number = 0; number < 1_024; number++) add(number);
    for (let i = 0; i < 10; i++) add(0);
    expect([0, 1, 2].map(isCached)).toEqual([true, true, true]);
    add(1_024);
    add(1_025);
    // Statement 0 was added again, so it is no longer the oldest.
    expect([0, 1, 2, 3, 1_025].map(isCached)).toEqual([true, false, false, true, true]);
  });
});
