import { ScriptedCluster } from '@quorate/simulator';
import { simulatedProtocols } from '@quorate/simulator/simulated.js';
import { expect, test } from 'vitest';

function broadcast(variant: string, nodes: number, fanOutMax: number) {
  const cluster = new ScriptedCluster(simulatedProtocols.gossip, {
    nodes,
    seed: 1,
    options: { variant, fanOutMax },
  });
  cluster.run(5_000);
  cluster.submitValue('n1', 'broadcast', 'pizza', () => undefined);
  cluster.run(15_000);
  const events = cluster.takeEvents();
  const copies = events.filter((event) => event.type === 'sent' && event.info.entries > 0);
  return {
    firstCopies: copies.filter(({ atMs }) => atMs === copies[0]?.atMs).length,
    deliveries: events.filter(({ type }) => type === 'delivery').length,
  };
}

test.each([
  ['plumtree', 3, 1],
  ['plumtree', 6, 2],
  ['plumtree', 9, 1],
  ['flooding', 9, 1],
])('%s reaches all %i nodes with a fan-out of %i', (variant, nodes, fanOutMax) => {
  expect(broadcast(variant, nodes, fanOutMax)).toEqual({ firstCopies: fanOutMax, deliveries: nodes });
});

test('fan-out gossip keeps to the limit, and does not repair a miss', () => {
  const { firstCopies, deliveries } = broadcast('fan-out', 9, 1);
  expect(firstCopies).toBe(1);
  expect(deliveries).toBeLessThan(9);
});
