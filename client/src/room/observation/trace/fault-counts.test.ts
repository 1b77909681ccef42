import { expect, test } from 'vitest';
import { createSimulatedRoom } from '../../../../testing/simulated-room/simulated-room.js';

test("the number of messages that a fault has affected is the sum of every node's latest count", () => {
  const { trace } = createSimulatedRoom(1, 1).host.room;
  const report = (node: string, faultCounts: { [fault: string]: number }): void =>
    trace.receiveSummary(node, { type: 'summary', events: [], faultCounts });
  report('n1', { f: 3 });
  report('n2', { f: 4, g: 1 });
  report('n1', { f: 5 });
  expect(['f', 'g', 'h'].map((fault) => trace.countAffectedMessages(fault))).toEqual([9, 1, 0]);
  trace.forget('n2');
  expect(trace.countAffectedMessages('f')).toBe(5);
});
