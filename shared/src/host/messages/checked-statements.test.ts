import { describe, expect, it } from 'vitest';
import { CheckedStatements } from './checked-statements.js';

/** Returns a distinct signature for each number. */
const signature = (number: number): Uint8Array => Uint8Array.of(number >> 8, number & 0xff);
const statement = (size: number, first = 1): Uint8Array => new Uint8Array(size).fill(first, 0, 1);

describe('SignatureCache', () => {
  it('matches only identical bytes with the same signature', () => {
    const checked = new CheckedStatements();
    checked.add(statement(10), signature(1));
    expect(checked.has(statement(10), signature(1))).toBe(true);
    expect(checked.has(statement(10, 2), signature(1))).toBe(false);
    expect(checked.has(statement(10), signature(2))).toBe(false);
  });

  it('caches statements of up to 4 KiB', () => {
    const checked = new CheckedStatements();
    for (const size of [4_096, 4_097]) checked.add(statement(size), signature(size));
    expect([4_096, 4_097].map((size) => checked.has(statement(size), signature(size)))).toEqual([
      true,
      false,
    ]);
  });

  it('evicts the oldest statements beyond 4 MiB and counts a repeated statement once', () => {
    const checked = new CheckedStatements();
    const size = 4_096 - signature(0).length;
    const add = (number: number): void => checked.add(statement(size), signature(number));
    const isKept = (number: number): boolean => checked.has(statement(size), signature(number));
    for (let number = 0; number < 1_024; number++) add(number);
    for (let i = 0; i < 10; i++) add(0);
    expect([0, 1, 2].map(isKept)).toEqual([true, true, true]);
    add(1_024);
    add(1_025);
    // Statement 0 was added again, so it is no longer the oldest.
    expect([0, 1, 2, 3, 1_025].map(isKept)).toEqual([true, false, false, true, true]);
  });
});
