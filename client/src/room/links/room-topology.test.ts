import type { NodeId } from '@quorate/shared/core';
import { describe, expect, test } from 'vitest';
import { maxFullMeshSize } from '../tabs/link-limits.js';
import { RoomTopology } from './room-topology.js';

const tabsOf = (count: number): NodeId[] =>
  Array.from({ length: count }, (_, i) => `tab${i}`.padEnd(26, 'a'));

/** Returns the chosen neighbours when every present tab is reachable. */
const neighboursOf = (links: RoomTopology, tabs: readonly NodeId[]) => links.neighbours(tabs, new Set(tabs));

function linksOf(requestedPeers: readonly NodeId[] = [], isAlone = false) {
  const lookedFor: NodeId[] = [];
  const lookFor = (peer: NodeId) => lookedFor.push(peer);
  const overlay = { requestedPeers: new Set(requestedPeers), isAlone, lookFor, invite: () => undefined };
  const [self = ''] = tabsOf(1);
  return { self, overlay, lookedFor, links: new RoomTopology(self, 'maple-otter-42', overlay) };
}

describe('RoomTopology', () => {
  test('links to every tab in a room of up to twelve, and only to gossip neighbours in a larger one', () => {
    const [, first = '', second = ''] = tabsOf(3);
    const { links } = linksOf([first, second]);
    expect(neighboursOf(links, tabsOf(maxFullMeshSize))).toEqual(new Set(tabsOf(maxFullMeshSize).slice(1)));
    expect(neighboursOf(links, tabsOf(maxFullMeshSize + 1))).toEqual(new Set([first, second]));
  });

  test('honours a configured maximum size for the full mesh that is below the default', () => {
    const { self, overlay } = linksOf(tabsOf(2).slice(1));
    const links = new RoomTopology(self, 'room', overlay, 4);
    const sizes = [4, 5, 4, 3].map((count) => neighboursOf(links, tabsOf(count)).size);
    expect(sizes).toEqual([3, 1, 1, 2]);
  });

  test('a tab without gossip neighbours connects to two bootstrap peers', () => {
    const tabs = tabsOf(40);
    const asked = new Map<NodeId, number>();
    for (const self of tabs) {
      const overlay = {
        requestedPeers: new Set<NodeId>(),
        isAlone: true,
        invite: () => undefined,
        lookFor: () => undefined,
      };
      const contacts = neighboursOf(new RoomTopology(self, 'room', overlay), tabs);
      expect(contacts.size).toBe(2);
      expect(contacts.has(self)).toBe(false);
      for (const contact of contacts) asked.set(contact, (asked.get(contact) ?? 0) + 1);
    }
    expect([...asked.values()]).toEqual(Array.from({ length: 40 }, () => 2));
  });

  test('searches for an unreachable bootstrap peer only once per outage', () => {
    const { links, lookedFor } = linksOf(tabsOf(6).slice(1));
    const tabs = tabsOf(40);
    for (let i = 0; i < 3; i += 1) links.neighbours(tabs, new Set(tabsOf(6)));
    expect(new Set(lookedFor).size).toBe(lookedFor.length);
    expect(lookedFor.length).toBeGreaterThan(0);
    neighboursOf(links, tabs);
    const before = lookedFor.length;
    links.neighbours(tabs, new Set(tabsOf(6)));
    expect(lookedFor).toHaveLength(2 * before);
  });

  test('does not switch back and forth between full mesh and gossip overlay when the room size hovers at the limit', () => {
    const { links } = linksOf(tabsOf(6).slice(1));
    const sizes = [12, 13, 12, 13, 10, 9, 10, 12].map((count) => neighboursOf(links, tabsOf(count)).size);
    expect(sizes).toEqual([11, 5, 5, 5, 5, 8, 9, 11]);
  });
});
