// @module-tag seeded

import { expect } from 'vitest';
import { testExperiment, testLesson } from '../../../../testing/lessons/test-lesson.js';
import { listDataMessages, listDeliverers } from '../set-up.js';
import { bestEffort } from './lesson.js';

testLesson('some nodes never deliver a message whose sender crashes', bestEffort, (at) => {
  const { sender, reached, lossy, pizza, tea } = at('predict').facts;
  expect(listDeliverers(at('algorithm').events, pizza)).not.toContain(lossy);
  expect(listDeliverers(at('delivered').events, pizza).toSorted()).toEqual(at('delivered').nodes.toSorted());
  expect(at('delivered').labels).toContain('sent again');

  const { events, labels, nodes, observe } = at('missed');
  expect(observe(sender)).toBeUndefined();
  expect(listDeliverers(events, tea).toSorted()).toEqual([sender, reached].toSorted());
  expect(listDataMessages(events).filter(({ node }) => node !== sender)).toEqual([]);
  expect(labels).toEqual(expect.arrayContaining(['crashed', '(lost)', '(never sent)', 'not delivered']));
  expect(labels.includes(`Other tabs: 0 of ${nodes.length - 4} delivered`)).toBe(nodes.length > 4);
});

testExperiment(bestEffort, ({ value, result, run }) => {
  expect(listDataMessages(run.events)).toHaveLength(value);
  expect(run.eventsOf('delivery').filter(({ node }) => run.isUp(node))).toHaveLength(value);
  expect(result).toEqual({ delivered: value, isViolation: value === 1 || value === 2 });
});
