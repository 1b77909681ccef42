import { maxCounter, nextFloat, nextInt, pickRandom, type RandomState } from '@quorate/protocols/core';

type Fields = { readonly [name: string]: unknown };

/** The length to which the fuzzer grows a list by repeating one item. */
const maxRepeatedItems = 200;
const longText = 'x'.repeat(5_000);

function isFields(value: unknown): value is Fields {
  return (
    typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof Uint8Array)
  );
}

/**
 * Estimates the size of a value by counting it and every value nested in it. A string or byte array counts as
 * one extra value for every 64 characters or bytes.
 */
export function countNestedValues(value: unknown): number {
  let size = 0;
  const todo: unknown[] = [value];
  while (todo.length > 0) {
    const next = todo.pop();
    size += 1;
    if (typeof next === 'string' || next instanceof Uint8Array) size += Math.floor(next.length / 64);
    else if (next instanceof Map) for (const [key, held] of next) todo.push(key, held);
    else if (next instanceof Set || Array.isArray(next)) for (const held of next) todo.push(held);
    else if (isFields(next)) for (const held of Object.values(next)) todo.push(held);
  }
  return size;
}

/**
 * Returns a copy in which one value, at any depth, is replaced by something that its reader may not expect.
 */
export function mutateValue(random: RandomState, value: unknown, other: unknown): unknown {
  let left = Math.floor(nextFloat(random) * countNestedValues(value));
  const copy = (part: unknown): unknown => {
    if (left-- === 0) return hostile(random, part, other);
    if (Array.isArray(part)) return part.map(copy);
    if (!isFields(part)) return part;
    return Object.fromEntries(Object.entries(part).map(([name, held]) => [name, copy(held)]));
  };
  return copy(value);
}

function hostile(random: RandomState, value: unknown, other: unknown): unknown {
  if (nextFloat(random) < 0.2) return withWrongType(random, value, other);
  if (typeof value === 'number') return hostileNumber(random, value);
  if (typeof value === 'boolean') return !value;
  if (typeof value === 'string')
    return pickRandom(random, ['', '__proto__', 'n1', 'n2', 'n3', 'n4', 'n5', longText]);
  if (value instanceof Uint8Array) return value.slice(nextInt(random, 0, Math.min(2, value.length)));
  if (Array.isArray(value)) return hostileList(random, value);
  return isFields(value) ? hostileFields(random, value) : withWrongType(random, value, other);
}

function hostileNumber(random: RandomState, value: number): number {
  const near = [value + 1, value - 1, value + nextInt(random, 1, 100), value * 2, 0, 1];
  const far = [
    -1,
    0.5,
    Number.NaN,
    Infinity,
    2 ** 32,
    maxCounter - 1,
    maxCounter,
    maxCounter + 1,
    2 ** 53,
    1e300,
  ];
  return nextFloat(random) < 0.6 ? pickRandom(random, near) : pickRandom(random, far);
}

function hostileList(random: RandomState, list: readonly unknown[]): readonly unknown[] {
  const at = nextInt(random, 0, Math.max(0, list.length - 1));
  const repeated =
    list.length === 0 || list.length > maxRepeatedItems ? list : Array(maxRepeatedItems).fill(list[at]);
  return pickRandom(random, [
    [],
    list.toReversed(),
    list.toSpliced(at, 1),
    [...list.slice(0, at), ...list.slice(at), ...list.slice(at, at + 1)],
    repeated,
  ]);
}

function hostileFields(random: RandomState, fields: Fields): Fields {
  const entries = Object.entries(fields);
  const at = nextInt(random, 0, Math.max(0, entries.length - 1));
  const name = pickRandom(random, ['__proto__', 'constructor', 'more', 'n1', 'toString']);
  // An object literal with a `__proto__` key would set the prototype instead.
  const more = Object.fromEntries([...entries, [name, { polluted: true }]]);
  return pickRandom(random, [more, Object.fromEntries(entries.toSpliced(at, 1))]);
}

function withWrongType(random: RandomState, value: unknown, other: unknown): unknown {
  let deep: unknown = value;
  for (let depth = nextInt(random, 1, 12); depth > 0; depth--) deep = [deep];
  return pickRandom(random, [null, true, 0, '', [], {}, Uint8Array.of(1), deep, partOf(random, other)]);
}

function partOf(random: RandomState, value: unknown): unknown {
  let part = value;
  while (nextFloat(random) < 0.7) {
    const parts: readonly unknown[] = Array.isArray(part) ? part : isFields(part) ? Object.values(part) : [];
    if (parts.length === 0) return part;
    part = pickRandom(random, parts);
  }
  return part;
}
