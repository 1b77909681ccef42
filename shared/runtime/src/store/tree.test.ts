import { storeLimits } from '@quorate/protocols/commands';
import { encodeValue } from '@quorate/protocols/encoding';
import { describe, expect, it } from 'vitest';
import { KeyValueTree } from './tree.js';

describe('KeyValueTree', () => {
  it('tracks its entry count and snapshot size through puts, restores and deletes', () => {
    const bytesOf = (...entry: [path: string, value: unknown]): number =>
      encodeValue([entry[0], { value: entry[1], version: Number.MAX_SAFE_INTEGER, writer: 'ada' }]).length;
    const tree = new KeyValueTree();
    const seen = (): readonly number[] => [tree.size, tree.bytes];
    tree.put('/a', 'long enough', 'ada');
    tree.restore('/a/b', { value: [1, 2], version: 7, writer: 'ada' });
    expect(seen()).toEqual([2, bytesOf('/a', 'long enough') + bytesOf('/a/b', [1, 2])]);
    tree.put('/a', 1, 'ada');
    tree.restore('/a/b', { value: null, version: 8, writer: 'ada' });
    expect(seen()).toEqual([2, bytesOf('/a', 1) + bytesOf('/a/b', null)]);
    tree.delete('/a');
    tree.delete('/a');
    expect(seen()).toEqual([1, bytesOf('/a/b', null)]);
    tree.put('/a', 2, 'ada');
    tree.delete('/a/b');
    tree.delete('/a');
    expect(seen()).toEqual([0, 0]);
  });

  it('lists entries in a canonical order, parents first', () => {
    const paths = ['/b', '/a', '/a/c', '/a/b/d', '/c/a'];
    const treeOf = (order: readonly string[]): KeyValueTree => {
      const tree = new KeyValueTree();
      for (const path of order) tree.put(path, path, 'ada');
      return tree;
    };
    const expected = ['/a', '/a/b/d', '/a/c', '/b', '/c/a'].map((path) => [
      path,
      { value: path, version: 1, writer: 'ada' },
    ]);
    expect(treeOf(paths).entries()).toEqual(expected);
    expect(treeOf(paths.toReversed()).entries()).toEqual(expected);
  });
});

describe('list', () => {
  it('limits the total size of the full paths it returns', () => {
    const tree = new KeyValueTree();
    const fitting = storeLimits.maxListBytes / 4_096;
    for (let at = 0; at < fitting; at++) tree.put(`/c/${`${at}`.padEnd(4_093, 'x')}`, 0, 'ada');
    expect(tree.list('/c').paths).toHaveLength(fitting);
    tree.put('/c/x', 0, 'ada');
    const { paths, hasMore } = tree.list('/c');
    expect([paths.length, hasMore]).toEqual([fitting, true]);
  });
});
