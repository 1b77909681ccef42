import { WeakCache } from '@quorate/protocols/core';
import { describe, expect, it } from 'vitest';
import { Checkpoint } from './checkpoint.js';

class Counter {
  private count = 0;
  readonly increment = (): number => ++this.count;
}

class HiddenCounter {
  #count = 0;

  increment(): number {
    return ++this.#count;
  }
}

describe('Checkpoint', () => {
  it('restores nested objects, arrays, maps and sets in place', () => {
    const entry = { term: 1 };
    const state = { log: [entry], votes: new Set(['a']), next: new Map([['a', { index: 1 }]]) };
    const [expected, { log }] = [structuredClone(state), state];
    const checkpoint = new Checkpoint(state);
    entry.term = 2;
    log.push({ term: 3 });
    state.log = [];
    state.votes.add('b');
    state.next.clear();
    checkpoint.restore();
    expect(state).toEqual(expected);
    expect(state.log).toBe(log);
    expect(state.log[0]).toBe(entry);
  });

  it('removes added keys, and restores deleted keys in their original order', () => {
    const record: { [key: string]: number } = { a: 1, b: 2, c: 3 };
    const checkpoint = new Checkpoint(record);
    Reflect.deleteProperty(record, 'b');
    Object.assign(record, { d: 4, b: 5 });
    checkpoint.restore();
    expect(JSON.stringify(record)).toBe('{"a":1,"b":2,"c":3}');
  });

  it('keeps callbacks working on the restored state', () => {
    const counter = new Counter();
    const { increment } = counter;
    const checkpoint = new Checkpoint(counter);
    increment();
    checkpoint.restore();
    expect(increment()).toBe(1);
  });

  it('can be restored repeatedly and in any order', () => {
    const list: number[] = [];
    const checkpoints = [1, 2, 3].map((item) => {
      list.push(item);
      return new Checkpoint(list);
    });
    for (const at of [0, 2, 1, 1, 0]) {
      checkpoints[at]?.restore();
      expect(list).toEqual([1, 2, 3].slice(0, at + 1));
      list.push(9);
    }
  });

  it('follows cycles', () => {
    const ring: { next: object | null } = { next: null };
    ring.next = { next: ring };
    const checkpoint = new Checkpoint(ring);
    ring.next = null;
    checkpoint.restore();
    expect(ring.next).toEqual({ next: ring });
  });

  it('leaves a WeakCache as it is', () => {
    const [key, cache] = [{}, new WeakCache<object, number>()];
    const checkpoint = new Checkpoint({ key, cache });
    cache.set(key, 1);
    checkpoint.restore();
    expect(cache.get(key)).toBe(1);
  });

  it.each([
    ['#private fields', new HiddenCounter(), 'HiddenCounter'],
    ['inherited #private fields', new (class extends HiddenCounter {})(), 'HiddenCounter'],
    ['a WeakMap', new WeakMap(), 'WeakMap'],
    ['a typed array other than Uint8Array', new Float64Array(1), 'Float64Array'],
  ])('rejects %s', (_what, value, name) => {
    expect(() => new Checkpoint({ value })).toThrow(name);
  });
});
