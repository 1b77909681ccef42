import { expect, test } from 'vitest';
import { countRetainedValues, HeapGrowthMeter, maxHeapGrowthBytes } from './memory.js';
import { FuzzFailures } from './outcome.js';

test('HeapGrowthMeter reports excessive heap growth from live objects, but not from objects that can be garbage-collected', () => {
  const heap = new HeapGrowthMeter();
  const faults = new FuzzFailures();
  heap.markHalfway();
  const make = (): number[][] => Array.from({ length: 500_000 }, (_, i) => [i, i, i, i]);
  expect(make()).toHaveLength(500_000);
  expect(heap.measure(faults)).toBeLessThan(maxHeapGrowthBytes);
  expect(faults.found).toEqual([]);
  const kept = make();
  expect(heap.measure(faults)).toBeGreaterThan(maxHeapGrowthBytes);
  expect(faults.found).toHaveLength(1);
  expect(kept).toHaveLength(500_000);
});

class Queue {
  readonly #waiting: string[] = [];
  readonly #byName = new Map<string, Queue>();

  add(text: string): this {
    this.#waiting.push(text);
    return this;
  }

  hold(name: string, queue: Queue): this {
    this.#byName.set(name, queue);
    return this;
  }
}

class Heap {
  readonly #queue: Queue;

  constructor(queue: Queue) {
    this.#queue = queue;
  }

  get queue(): Queue {
    return this.#queue;
  }
}

test('countRetainedValues includes values held in private fields, grouped by the class that holds them', () => {
  const queue = new Queue();
  const before = countRetainedValues(new Heap(queue), []);
  queue.add('one').add('x'.repeat(640));
  expect(countRetainedValues(new Heap(queue), [])).toEqual(
    new Map([...before, ['Queue', (before.get('Queue') ?? 0) + 12]]),
  );
});

test('countRetainedValues counts each object once and skips excluded objects', () => {
  const [outer, inner] = [new Queue(), new Queue().add('one')];
  outer.hold('a', inner);
  const once = countRetainedValues(outer, []).get('Queue') ?? 0;
  // Only the new map key is added to the count.
  expect(countRetainedValues(outer.hold('b', inner), []).get('Queue')).toBe(once + 1);
  expect(countRetainedValues(outer, [inner]).get('Queue')).toBeLessThan(once);
});
