// @module-tag seeded

import { expect } from 'vitest';
import { testExperiment, testLesson } from '../../../../testing/lessons/test-lesson.js';
import { listDataMessages, listDeliverers } from '../set-up.js';
import { gossip } from './lesson.js';

for (const simulatedNodeCount of [3, 24])
  testLesson(
    `gossip among ${simulatedNodeCount} nodes does not flood, and a miss is repaired`,
    { ...gossip, simulatedNodeCount },
    (at) => {
      const { sender, pizza, fanOut } = at('predict').facts;
      expect(at('spread').observe(sender)).toBeUndefined();
      expect(listDeliverers(at('predict').events, pizza)).toHaveLength(1 + fanOut);
      expect(at('predict').labels).toContain(`first copies: ${fanOut}`);

      const { events, facts, nodes, labels } = at('spread');
      const copies = listDataMessages(events);
      expect(fanOut).toBeLessThan(nodes.length - 1);
      expect(Math.max(...nodes.map((id) => copies.filter(({ node }) => node === id).length))).toBe(fanOut);
      const reached = new Set([sender, ...copies.map(({ to }) => to)]).size;
      expect(facts).toMatchObject({ reached, missed: nodes.length - reached });
      expect(labels).toEqual(
        expect.arrayContaining([`first copies: ${reached - 1}`, `missed by every copy: ${facts.missed}`]),
      );

      const last = at('conclusion');
      expect(new Set([sender, ...listDeliverers(last.events, last.facts.message)])).toEqual(new Set(nodes));
      expect(last.labels.join()).toMatch(/anti-entropy: (\d+) of \1/);
    },
  );

testExperiment(gossip, ({ value, result, run }) => {
  const reached = run.eventsOf('delivery').length;
  expect(result).toMatchObject({ reached, missed: 20 - reached, isViolation: reached < 20 });
  expect(run.messages('Gossip').map(({ fate }) => fate)).toEqual(Array(value * reached).fill('delivered'));
  expect(result.meanCopies).toBeCloseTo(value * result.meanReached);
  // A run is complete roughly if each of the 19 receivers is picked by one of its 19 peers.
  const expectedRuns = 100 * (1 - (1 - value / 19) ** 19) ** 19;
  expect(Math.abs(result.completeRuns - expectedRuns)).toBeLessThan(15);
});
