import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { fakeTabInfo } from '../../testing/api/tab.js';
import { divideTabsIntoGroups, maxGroups, moveTabToGroup } from './plan-groups.js';
import type { TabInfo } from './types.js';

const many = (count: number): TabInfo[] =>
  Array.from({ length: count }, (_, i) => fakeTabInfo(`t${i}`, { host: i === 0 }));

describe('dividing tabs into groups', () => {
  test('splits 24 tabs into four groups of five, leaving the host among the ungrouped observers', () => {
    const { groups, observers } = divideTabsIntoGroups(many(24), 5);
    expect(groups.map((group) => group.length)).toEqual([5, 5, 5, 5]);
    expect(groups[0]).toEqual(['t1', 't2', 't3', 't4', 't5']);
    expect(observers).toEqual(['t0', 't21', 't22', 't23']);
  });

  test('puts the host in a group when every tab is needed', () => {
    expect(divideTabsIntoGroups(many(6), 3)).toEqual({
      groups: [
        ['t0', 't1', 't2'],
        ['t3', 't4', 't5'],
      ],
      observers: [],
    });
  });

  test('prefers visible, reachable tabs as group members', () => {
    const tabs = [
      fakeTabInfo('a', { hidden: true }),
      fakeTabInfo('b', { link: 'connecting' }),
      fakeTabInfo('c', { host: true }),
      fakeTabInfo('d', { watching: true }),
      fakeTabInfo('e', { presence: 'crashed' }),
      fakeTabInfo('f'),
      fakeTabInfo('g', { link: 'indirect' }),
    ];
    expect(divideTabsIntoGroups(tabs, 3)).toEqual({ groups: [['c', 'f', 'g']], observers: ['a', 'b'] });
  });

  test('assigns every eligible tab exactly once and forms only full groups', () => {
    fc.assert(
      fc.property(fc.integer({ min: 0, max: 80 }), fc.integer({ min: 1, max: 9 }), (count, size) => {
        const { groups, observers } = divideTabsIntoGroups(many(count), size);
        expect(new Set([...groups.flat(), ...observers]).size).toBe(count);
        expect(groups.flat().length + observers.length).toBe(count);
        expect(groups.every((group) => group.length === size)).toBe(true);
        expect(groups.length).toBeLessThanOrEqual(maxGroups);
        if (groups.length < maxGroups) expect(observers.length).toBeLessThan(size);
      }),
    );
  });

  test('moves a single tab to another group, a new group or the observers', () => {
    const plan = { groups: [['a', 'b'], ['c']], observers: ['d'] };
    expect(moveTabToGroup(plan, 'a', 1)).toEqual({ groups: [['b'], ['c', 'a']], observers: ['d'] });
    expect(moveTabToGroup(plan, 'a', null)).toEqual({ groups: [['b'], ['c']], observers: ['d', 'a'] });
    expect(moveTabToGroup(plan, 'd', 2)).toEqual({ groups: [['a', 'b'], ['c'], ['d']], observers: [] });
    expect(moveTabToGroup(plan, 'c', 1)).toEqual(plan);
  });
});
