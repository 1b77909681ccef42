// @module-tag seeded

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  nextBoolean,
  nextFloat,
  nextInt,
  nextLogUniformInt,
  nextUint32,
  pickRandom,
  seedRandom,
} from './random.js';

const sample = (seed: number, label: string, count = 8): number[] => {
  const state = seedRandom(seed, label);
  return Array.from({ length: count }, () => nextUint32(state));
};

describe('the seeded random generator', () => {
  it('gives the same sequence for the same seed and label', () => {
    expect(sample(7, 'disk')).toEqual(sample(7, 'disk'));
  });

  it('gives a different sequence for a different seed or label', () => {
    expect(sample(7, 'disk')).not.toEqual(sample(8, 'disk'));
    expect(sample(7, 'disk')).not.toEqual(sample(7, 'network'));
  });

  it('continues the same sequence from a copy of its state', () => {
    const state = seedRandom(1);
    nextUint32(state);
    const copy = { ...state };
    expect(nextUint32(copy)).toBe(nextUint32(state));
  });

  it('stays within the requested bounds', () => {
    fc.assert(
      fc.property(fc.integer(), fc.integer({ min: -50, max: 50 }), fc.nat(50), (seed, min, span) => {
        const state = seedRandom(seed);
        const float = nextFloat(state);
        const int = nextInt(state, min, min + span);
        expect(float >= 0 && float < 1).toBe(true);
        expect(Number.isInteger(int) && int >= min && int <= min + span).toBe(true);
      }),
    );
  });

  it('returns every value of a small range about equally often', () => {
    const state = seedRandom(42);
    const counts = [0, 0, 0, 0];
    for (let i = 0; i < 40_000; i++) {
      const value = nextInt(state, 0, 3);
      counts[value] = (counts[value] ?? 0) + 1;
    }
    for (const count of counts) expect(Math.abs(count - 10_000)).toBeLessThan(500);
  });

  it('samples log-uniform integers from every order of magnitude about equally often', () => {
    const state = seedRandom(7);
    const samples = Array.from({ length: 2_000 }, () => nextLogUniformInt(state, 0, 1_000));
    expect([Math.min(...samples), Math.max(...samples)]).toEqual([0, 1_000]);
    const small = samples.filter((value) => value < 32).length;
    expect(Math.abs(small - 1_000)).toBeLessThan(100);
    expect(nextLogUniformInt(state, 5, 5)).toBe(5);
  });

  it('samples a boolean that is never true for probability 0 and always true for probability 1', () => {
    const state = seedRandom(3);
    for (let i = 0; i < 1_000; i++) {
      expect(nextBoolean(state, 0)).toBe(false);
      expect(nextBoolean(state, 1)).toBe(true);
    }
  });

  it('picks one of the items, and throws for an empty list', () => {
    const state = seedRandom(3);
    expect(['a', 'b']).toContain(pickRandom(state, ['a', 'b']));
    expect(() => pickRandom(state, [])).toThrow(RangeError);
  });
});
