import type { NodeId } from '@quorate/shared/core';
import { expect, test } from 'vitest';
import { minLinks, SpareLinks } from './spare-links.js';

const tabs = Array.from({ length: 9 }, (_, i): NodeId => `tab${i}`.padEnd(26, 'a'));

/**
 * Creates one tab's spare links, re-evaluated every second. `counts` holds the number of links that each
 * other tab reports.
 */
function spareLinks(counts: readonly number[] = []) {
  const links = new SpareLinks();
  const linked = new Set<NodeId>();
  const present = new Set(tabs);
  const countOf = (node: NodeId) => counts[tabs.indexOf(node)] ?? 5;
  let nowMs = 0;
  const after = (seconds: number) => {
    let chosen: ReadonlySet<NodeId> = new Set();
    for (let i = 0; i < seconds; i += 1) {
      nowMs += 1_000;
      chosen = links.choose({ present, linked, countOf, nowMs });
    }
    return [...chosen];
  };
  return { linked, present, after };
}

test('adds spare links for a tab that stays short of links, preferring peers with few links', () => {
  const { linked, after } = spareLinks([5, 5, 5, 5, 5, 1, 5, 2, 5]);
  for (const node of tabs.slice(0, 2)) linked.add(node);
  expect(after(10)).toEqual([]);
  expect(after(1)).toEqual([tabs[5], tabs[7]]);
});

test('replaces a spare link that does not come up and forgets a tab that has gone', () => {
  const { linked, present, after } = spareLinks([5, 5, 5, 1]);
  for (const node of tabs.slice(0, minLinks - 1)) linked.add(node);
  expect(after(11)).toEqual([tabs[3]]);
  const next = after(10);
  expect(next).toHaveLength(1);
  expect(next).not.toContain(tabs[3]);
  for (const node of next) present.delete(node);
  expect(after(1)).toEqual([]);
});

test("releases spare links once the overlay's view is full, unless the other end needs them", () => {
  const counts = [5, 5, 5, 5, 5, 4, 4, 5, 5];
  const { linked, after } = spareLinks(counts);
  for (const node of tabs.slice(0, 2)) linked.add(node);
  const spare = after(11);
  expect(spare).toEqual([tabs[5], tabs[6]]);
  for (const node of [...spare, ...tabs.slice(2, 5)]) linked.add(node);
  counts[6] = 5;
  expect(after(1)).toEqual([tabs[5]]);
});
