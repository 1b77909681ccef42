import { nextBoolean, pickRandom, type RandomState, shuffled } from '@quorate/protocols/core';
import { sampleValues } from '../common/values.js';
import type { Value } from './formats.js';

const ordinaryKeys = ['x', 'y', 'lunch', 'dinner', 'menu/today', '점심', '7'];

/** Keys that a careless store confuses with each other. */
export const awkwardKeys = [
  '',
  'a',
  'A',
  ' a',
  'a.b=c:d',
  '1',
  '01',
  '점심',
  'k'.repeat(150),
  'k'.repeat(151),
];

/** Values that a careless store converts, or mistakes for a missing value. */
export const awkwardValues = [
  0,
  '',
  '1',
  1,
  -1.5,
  'null',
  ' Pizza "a=b:c"\n',
  '불고기 🍕',
  Number.MAX_SAFE_INTEGER,
  'v'.repeat(190),
];

/** Chooses the keys and values of one run. */
export class Workload {
  readonly key: string;
  readonly keys: readonly string[];
  private readonly prefix: string | null;
  private count = 0;

  constructor(random: RandomState) {
    this.keys = shuffled(random, ordinaryKeys).slice(0, 2);
    this.key = pickRandom(random, this.keys);
    this.prefix = nextBoolean(random, 0.5) ? pickRandom(random, sampleValues) : null;
  }

  /** Returns a new value, so that a stale read cannot be mistaken for a current one. */
  nextValue(): Value {
    const number = this.count++;
    return this.prefix === null ? number : `${this.prefix}${number}`;
  }
}
