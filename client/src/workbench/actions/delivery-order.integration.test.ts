import { listProtocolNames } from '@quorate/protocols/manifest';
import { expect, test } from 'vitest';
import { createSimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import type { VirtualTab } from '../../../testing/simulated-room/virtual-tab.js';
import { broadcastNumberedMessages } from './run-actions.js';

/** Returns the messages that this tab's node has delivered, in delivery order. */
function deliveredInOrder({ id, quorate }: VirtualTab): readonly string[] {
  const { run } = quorate.status();
  return quorate
    .trace()
    .flatMap((event) =>
      event.type === 'delivery' && event.node === id && event.run === run ? [event.preview] : [],
    );
}

/**
 * Broadcasts numbered messages from three tabs concurrently, with one link delayed. Returns the number of
 * distinct delivery orders among the nodes.
 */
async function countDeliveryOrders(protocol: string): Promise<number> {
  const sim = createSimulatedRoom(4, 8);
  const { tabs, host } = sim;
  for (const tab of tabs) deliveredInOrder(tab);
  await sim.waitFor(host.quorate.start({ protocol }));
  await sim.waitFor(host.quorate.faults.add({ kind: 'delay', from: host.id, to: sim.tab(3).id, ms: 40 }));
  sim.advance(2_000);
  const senders = tabs.slice(0, 3);
  await sim.waitFor(
    Promise.all(senders.map(({ quorate }, i) => broadcastNumberedMessages(quorate, `table ${i}`))),
  );
  sim.advanceUntil(() => tabs.every((tab) => deliveredInOrder(tab).length === 15));
  const sets = new Set(tabs.map((tab) => deliveredInOrder(tab).toSorted().join()));
  expect(sets.size).toBe(1);
  return new Set(tabs.map((tab) => deliveredInOrder(tab).join())).size;
}

test.each(listProtocolNames('log'))(
  '%s delivers concurrent broadcasts in the same order at every node',
  async (protocol) => {
    expect(await countDeliveryOrders(protocol)).toBe(1);
  },
);

test.each(['best-effort', 'reliable', 'gossip'])(
  '%s can deliver concurrent broadcasts in different orders at different nodes',
  async (protocol) => {
    expect(await countDeliveryOrders(protocol)).toBeGreaterThan(1);
  },
);
