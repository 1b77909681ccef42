/**
 * The state of an sfc32 random generator (Chris Doty-Humphrey, PractRand). It is plain data, so it can be
 * serialised and replayed.
 */
export type RandomState = { a: number; b: number; c: number; counter: number };

/** Creates a generator from a 32-bit seed. Different labels give independent sequences for the same seed. */
export function seedRandom(seed: number, label = ''): RandomState {
  let hash = 0x811c9dc5;
  for (let i = 0; i < label.length; i++) hash = Math.imul(hash ^ label.charCodeAt(i), 0x01000193);
  const state: RandomState = { a: seed | 0, b: hash | 0, c: Math.imul(seed, 0x9e3779b9) | 0, counter: 1 };
  for (let i = 0; i < 12; i++) nextUint32(state);
  return state;
}

/** Returns a random integer in [0, 2^32) and advances `state`. */
export function nextUint32(state: RandomState): number {
  const sum = (((state.a + state.b) | 0) + state.counter) | 0;
  state.counter = (state.counter + 1) | 0;
  state.a = state.b ^ (state.b >>> 9);
  state.b = (state.c + (state.c << 3)) | 0;
  state.c = (state.c << 21) | (state.c >>> 11);
  state.c = (state.c + sum) | 0;
  return sum >>> 0;
}

/** Returns a random number in [0, 1) and advances `state`. */
export function nextFloat(state: RandomState): number {
  return nextUint32(state) / 0x100000000;
}

/** Returns a random integer in the inclusive range [min, max] and advances `state`. */
export function nextInt(state: RandomState, min: number, max: number): number {
  return min + Math.floor(nextFloat(state) * (max - min + 1));
}

/**
 * Returns a roughly log-uniform integer in [min, max] and advances `state`. One time in ten it returns an
 * endpoint, so that tests cover an option's whole range.
 */
export function nextLogUniformInt(state: RandomState, min: number, max: number): number {
  if (nextBoolean(state, 0.1)) return pickRandom(state, [min, max]);
  const lowest = Math.max(1, min);
  let doublings = 0;
  while (lowest * 2 ** doublings <= max) doublings += 1;
  const from = lowest * 2 ** nextInt(state, 0, Math.max(0, doublings - 1));
  return nextInt(state, from, Math.min(max, 2 * from - 1));
}

/** Returns true with probability `chance` and advances `state`. */
export function nextBoolean(state: RandomState, chance: number): boolean {
  return nextFloat(state) < chance;
}

/** Returns a random element of `items`, which must not be empty, and advances `state`. */
export function pickRandom<T>(state: RandomState, items: readonly T[]): T {
  const item = items[nextInt(state, 0, items.length - 1)];
  if (item === undefined) throw new RangeError('pick needs at least one item');
  return item;
}

/** Returns a shuffled copy of `items` and advances `state`. */
export function shuffled<Item>(state: RandomState, items: readonly Item[]): Item[] {
  const left = [...items];
  return items.flatMap(() => left.splice(nextInt(state, 0, left.length - 1), 1));
}
