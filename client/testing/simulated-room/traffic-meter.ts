import type { NodeId } from '@quorate/protocols/core';
import type { SimulatedRoom } from './simulated-room.js';

/**
 * One tab's use of the network. `links` is the largest number of WebRTC connections that it had at once,
 * including those that were opening or closing. Messages and bytes count both directions.
 */
export type TabTraffic = { links: number; messages: number; bytes: number };

/** Starts measuring a room's WebRTC traffic, and ends any earlier measurement. Returns a getter for a tab's totals. */
export function measureTraffic({ network, tabs }: SimulatedRoom): (tab: NodeId) => Readonly<TabTraffic> {
  const totals = new Map<NodeId, TabTraffic>();
  const totalOf = (tab: NodeId): TabTraffic => {
    const total = totals.get(tab) ?? { links: 0, messages: 0, bytes: 0 };
    totals.set(tab, total);
    return total;
  };
  const countLinks = (tab: NodeId): void => {
    const { length } = network.connections.filter(({ owner, isLive }) => isLive && owner === tab);
    totalOf(tab).links = Math.max(totalOf(tab).links, length);
  };
  for (const { id } of tabs) countLinks(id);
  network.onOpen = countLinks;
  network.onMessage = (from, to, bytes) => {
    for (const total of [totalOf(from), totalOf(to)]) {
      total.messages += 1;
      total.bytes += bytes;
    }
  };
  return totalOf;
}
