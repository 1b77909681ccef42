import { maxCounter } from '@quorate/shared/core';
import { describe, expect, test } from 'vitest';
import { createTabRecord } from '../../../testing/room/fixtures.js';
import { maxTabs, Roster, type TabRecord } from './roster.js';

function tab(n: number, change: Partial<TabRecord> = {}): TabRecord {
  return createTabRecord(`tab${String(n).padStart(20, '0')}`, { name: `name ${n}`, joinedMs: n, ...change });
}

describe('Roster', () => {
  test('keeps the newest record of each tab regardless of arrival order', () => {
    const roster = new Roster([tab(1, { stamp: 5, hidden: true })]);
    expect(roster.merge(tab(1, { stamp: 4 }))).toBe(false);
    expect(roster.merge(tab(1, { stamp: 5 }))).toBe(false);
    expect(roster.get(tab(1).id)?.hidden).toBe(true);
    expect(roster.merge(tab(1, { stamp: 6, nodeState: 'crashed' }))).toBe(true);
    expect(roster.get(tab(1).id)?.nodeState).toBe('crashed');
  });

  test('accepts updates from a tab whose record version (`stamp`) has reached the maximum', () => {
    const roster = new Roster([tab(1, { stamp: maxCounter })]);
    expect(roster.merge(tab(1, { stamp: maxCounter, nodeState: 'crashed' }))).toBe(true);
    expect(roster.get(tab(1).id)?.nodeState).toBe('crashed');
  });

  test('lists tabs in join order and breaks ties by id', () => {
    const roster = new Roster([tab(3), tab(1), tab(2), tab(9, { joinedMs: 2 })]);
    expect(roster.list().map((record) => record.name)).toEqual(['name 1', 'name 2', 'name 9', 'name 3']);
  });

  test('a full roster evicts departed or long-absent tabs, never a connected one', () => {
    const records = Array.from({ length: maxTabs }, (_, i) => tab(i, { left: i === 7, stamp: 100 + i }));
    const forgotten: string[] = [];
    const roster = new Roster(records);
    roster.onForget((id) => forgotten.push(id));
    const isLinked = (id: string): boolean => id !== tab(7).id && id !== tab(9).id && id !== tab(8).id;
    expect(roster.merge(tab(1000), isLinked)).toBe(true);
    expect(roster.get(tab(7).id)).toBeUndefined();
    expect(roster.merge(tab(1001), isLinked)).toBe(true);
    expect(roster.get(tab(8).id)).toBeUndefined();
    expect(roster.merge(tab(1002), () => true)).toBe(false);
    expect(roster.list()).toHaveLength(maxTabs);
    expect(forgotten).toEqual([tab(7).id, tab(8).id]);
  });
});
