import { describe, expect, test } from 'vitest';
import { createFakeTicket } from '../../../../testing/net/virtual-identity.js';
import { createTabRecord } from '../../../../testing/room/fixtures.js';
import { findRoute, maxTabs, Roster, type TabRecord } from './roster.js';

const links: { readonly [node: string]: readonly string[] } = {
  a: ['self', 'c'],
  b: ['self', 'd'],
  c: ['a', 'd'],
  d: ['b', 'c', 'e'],
  e: ['d'],
  alone: [],
};
const way = (node: string) => findRoute(node, new Set(['a', 'b']), (other) => links[other] ?? []);

test('a route starts at the neighbour that is closest to the destination', () => {
  expect(['a', 'c', 'd', 'e'].map(way)).toEqual([['a'], ['a', 'c'], ['b', 'd'], ['b', 'd', 'e']]);
  expect(way('alone')).toBeNull();
});

function tab(n: number, change: Partial<TabRecord> = {}, admittedMs = n): TabRecord {
  const id = `tab${String(n).padStart(20, '0')}`;
  return createTabRecord(id, { ticket: createFakeTicket(id, { name: `name ${n}`, admittedMs }), ...change });
}

describe('Roster', () => {
  test('lists tabs in the order of admission and breaks ties by id', () => {
    const roster = new Roster([tab(3), tab(1), tab(2), tab(9, {}, 2)]);
    expect(roster.list().map((record) => record.ticket.name)).toEqual([
      'name 1',
      'name 2',
      'name 9',
      'name 3',
    ]);
  });

  test('a full roster evicts departed or long-absent tabs, never a connected one', () => {
    const records = Array.from({ length: maxTabs }, (_, i) => tab(i, { left: i === 7, stamp: 100 + i }));
    const forgotten: string[] = [];
    const roster = new Roster(records);
    roster.onForget((id) => forgotten.push(id));
    const isLinked = (id: string): boolean => id !== tab(7).id && id !== tab(9).id && id !== tab(8).id;
    expect(roster.set(tab(1000), isLinked)).toBe(true);
    expect(roster.get(tab(7).id)).toBeUndefined();
    expect(roster.set(tab(1001), isLinked)).toBe(true);
    expect(roster.get(tab(8).id)).toBeUndefined();
    expect(roster.set(tab(1002), () => true)).toBe(false);
    expect(roster.list()).toHaveLength(maxTabs);
    expect(forgotten).toEqual([tab(7).id, tab(8).id]);
  });
});
