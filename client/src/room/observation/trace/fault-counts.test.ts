import { expect, test } from 'vitest';
import { FaultedMessageCounter } from './trace-exchange.js';

test("the number of messages that a fault has affected is the sum of every node's latest count", () => {
  const counts = new FaultedMessageCounter();
  counts.setCounts('n1', { f: 3 });
  counts.setCounts('n2', { f: 4, g: 1 });
  counts.setCounts('n1', { f: 5 });
  expect(['f', 'g', 'h'].map((fault) => counts.total(fault))).toEqual([9, 1, 0]);
  counts.forget('n2');
  expect(counts.total('f')).toBe(5);
});
