import { describe, expect, it } from 'vitest';
import { encodeValue } from '../wire/index.js';
import { storeLimits } from './index.js';
import { KeyValueTree } from './tree.js';

describe('KeyValueTree', () => {
  it('tracks its entry count and snapshot size through puts, restores and deletes', () => {
    const bytesOf = (...entry: [path: string, value: unknown]): number =>
      encodeValue([entry[0], { value: entry[1], version: Number.MAX_SAFE_INTEGER }]).length;
    const tree = new KeyValueTree();
    const seen = (): readonly number[] => [tree.size, tree.bytes];
    tree.put('/a', 'long enough');
    tree.restore('/a/b', { value: [1, 2], version: 7 });
    expect(seen()).toEqual([2, bytesOf('/a', 'long enough') + bytesOf('/a/b', [1, 2])]);
    tree.put('/a', 1);
    tree.restore('/a/b', { value: null, version: 8 });
    expect(seen()).toEqual([2, bytesOf('/a', 1) + bytesOf('/a/b', null)]);
    tree.delete('/a');
    tree.delete('/a');
    expect(seen()).toEqual([1, bytesOf('/a/b', null)]);
    tree.put('/a', 2);
    tree.delete('/a/b');
    tree.delete('/a');
    expect(seen()).toEqual([0, 0]);
  });

  it('lists entries in a canonical order, parents first', () => {
    const paths = ['/b', '/a', '/a/c', '/a/b/d', '/c/a'];
    const treeOf = (order: readonly string[]): KeyValueTree => {
      const tree = new KeyValueTree();
      for (const path of order) tree.put(path, path);
      return tree;
    };
    const expected = ['/a', '/a/b/d', '/a/c', '/b', '/c/a'].map((path) => [
      path,
      { value: path, version: 1 },
    ]);
    expect(treeOf(paths).entries()).toEqual(expected);
    expect(treeOf(paths.toReversed()).entries()).toEqual(expected);
  });
});

describe('a full tree', () => {
  it('at the byte limit, rejects writes that would make it larger', () => {
    const tree = new KeyValueTree();
    const count = 24;
    tree.put('/10', 'x'.repeat(100_000));
    const value = 'x'.repeat(storeLimits.maxBytes / count - (tree.bytes - 100_000));
    for (let at = 0; at < count; at++) tree.put(`/${10 + at}`, value);
    expect(tree.bytes).toBe(storeLimits.maxBytes);
    expect([tree.put('/10', `${value}x`), tree.put('/one/more', 0)]).toEqual([null, null]);
    expect(tree.list('/')).toHaveLength(count);
    expect([tree.put('/10', value), tree.put('/10', 0), tree.put('/one/more', 0)]).toEqual([3, 4, 1]);
    expect(tree.put('/10', value)).toBeNull();
    tree.delete('/one/more');
    expect(tree.put('/10', value)).toBe(5);
  });

  it('at the entry limit, accepts updates but no new paths until one is deleted', () => {
    const tree = new KeyValueTree();
    for (let at = 0; at < storeLimits.maxEntries; at++) tree.restore(`/k${at}`, { value: 0, version: 1 });
    expect(tree.put('/other', 0)).toBe(null);
    expect(tree.put('/k0', 1)).toBe(2);
    tree.delete('/k1');
    expect(tree.put('/other', 0)).toBe(1);
    expect(tree.size).toBe(storeLimits.maxEntries);
  });
});

describe('list', () => {
  it('limits the total size of the full paths it returns', () => {
    const tree = new KeyValueTree();
    const fitting = storeLimits.maxListBytes / 4_096;
    for (let at = 0; at < fitting; at++) tree.put(`/c/${`${at}`.padEnd(4_093, 'x')}`, 0);
    expect(tree.list('/c')).toHaveLength(fitting);
    tree.put('/c/x', 0);
    expect(tree.list('/c')).toBeNull();
  });
});
