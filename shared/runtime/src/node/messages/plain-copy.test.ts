import { describe, expect, it } from 'vitest';
import { deepCopyPlainData } from './plain-copy.js';

describe('deepCopyPlainData', () => {
  it('returns an equal copy that is independent of the original', () => {
    const original = { list: [[1], { deep: 'a' }, null], bytes: Uint8Array.of(1), none: undefined, is: true };
    const copy = deepCopyPlainData(original);
    expect(copy).toEqual(original);
    const [numbers, inner] = original.list as [number[], { deep: string }];
    numbers.push(2);
    inner.deep = 'b';
    original.list.push(null);
    expect(copy).toMatchObject({ list: [[1], { deep: 'a' }, null] });
  });

  it('shares byte arrays instead of copying them', () => {
    const bytes = new Uint8Array(3);
    expect(deepCopyPlainData([bytes])[0]).toBe(bytes);
  });

  it('accepts objects without a prototype and rejects anything but plain data', () => {
    expect(deepCopyPlainData(Object.assign(Object.create(null), { a: 1 }))).toEqual({ a: 1 });
    for (const value of [new Map(), new Date(0), () => 0, Symbol('x')]) {
      for (const wrapped of [value, [value], { value }])
        expect(() => deepCopyPlainData(wrapped)).toThrow('plain data');
    }
  });
});
