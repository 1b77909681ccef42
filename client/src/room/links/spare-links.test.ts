import type { NodeId } from '@quorate/shared/core';
import { expect, test } from 'vitest';
import { minLinksPerTab } from '../tabs/link-limits.js';
import { SpareLinkSelector } from './spare-links.js';

const tabs = Array.from({ length: 9 }, (_, i): NodeId => `tab${i}`.padEnd(26, 'a'));

/**
 * Creates one tab's spare links, re-evaluated every second. `counts` holds the number of links that each
 * other tab reports.
 */
function spareLinks(counts: readonly number[] = []) {
  const links = new SpareLinkSelector();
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

test('a tab that has too few links for a while opens extra ones, preferring peers that also have few', () => {
  const { linked, after } = spareLinks([5, 5, 5, 5, 5, 1, 5, 2, 5]);
  for (const node of tabs.slice(0, 2)) linked.add(node);
  expect(after(10)).toEqual([]);
  expect(after(1)).toEqual([tabs[5], tabs[7]]);
});

test('an extra link is replaced if it does not come up, and dropped if its peer has gone', () => {
  const { linked, present, after } = spareLinks([5, 5, 5, 1]);
  for (const node of tabs.slice(0, minLinksPerTab - 1)) linked.add(node);
  expect(after(11)).toEqual([tabs[3]]);
  const next = after(10);
  expect(next).toHaveLength(1);
  expect(next).not.toContain(tabs[3]);
  for (const node of next) present.delete(node);
  expect(after(1)).toEqual([]);
});

test('extra links are released once the tab has enough gossip neighbours, unless the peer still needs them', () => {
  const counts = [5, 5, 5, 5, 5, 4, 4, 5, 5];
  const { linked, after } = spareLinks(counts);
  for (const node of tabs.slice(0, 2)) linked.add(node);
  const spare = after(11);
  expect(spare).toEqual([tabs[5], tabs[6]]);
  for (const node of [...spare, ...tabs.slice(2, 5)]) linked.add(node);
  counts[6] = 5;
  expect(after(1)).toEqual(spare);
  expect(after(30_000)).toEqual([tabs[5]]);
});
