// @module-tag seeded

import { expect } from 'vitest';
import { testExperiment, testLesson } from '../../../../testing/lessons/test-lesson.js';
import { listDeliverers, listDeliveries } from '../set-up.js';
import { atomicBroadcast } from './lesson.js';

testLesson('only atomic broadcast delivers two senders’ messages in one order', atomicBroadcast, (at) => {
  const { top, first, second, pizza, tea, soup } = at('predict').facts;
  const ordersAt = (step: Parameters<typeof at>[0]) =>
    [top, first, second].map((node) => listDeliveries(at(step).events, node));
  expect(ordersAt('fifo')).toEqual(Array(3).fill([pizza, tea]));
  expect(at('fifo').labels).toEqual(expect.arrayContaining(['#1 pizza', 'sent again', 'held back #2']));

  expect(ordersAt('predict')).toEqual([[tea], [pizza], [tea]]);
  expect(ordersAt('different').map(String)).toEqual(['tea,pizza', 'pizza,tea', 'tea,pizza']);
  expect(at('different').labels).toContain('differs');

  expect(ordersAt('same')).toEqual(Array(3).fill([tea, pizza]));
  expect(at('same').labels).toEqual(expect.arrayContaining(['1. tea', '2. pizza']));
  expect(listDeliverers(at('crash').events, soup)).toEqual([]);
  // The sender never stores its own message, so the others deliver it without its acknowledgement.
  expect(at('crash').observe(first)?.lastIndex).toBe(2);
  expect(at('conclusion').observe(first)).toBeUndefined();
  expect(ordersAt('conclusion').map((order) => order[2])).toEqual([soup, undefined, soup]);
});

testExperiment(atomicBroadcast, ({ value, result, run, labels }) => {
  const values = {
    'fifo-first': ['pizza', 'tea', 'pizza'],
    'fifo-second': ['tea', 'tea', 'pizza'],
    'total-first': ['pizza', 'pizza', 'pizza'],
    'total-second': ['tea', 'tea', 'tea'],
  }[value];
  expect(run.voters.map((node) => run.eventsOf('delivery', node)[1]?.preview)).toEqual(values);
  expect(result).toEqual({ values, isViolation: value.startsWith('fifo') });
  expect(labels.includes('differs')).toBe(result.isViolation);
});
