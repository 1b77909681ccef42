import { expect, test } from 'vitest';
import type { DrawnMessage } from '../../draw/message-markers.js';
import { findMessageAtPoint } from './find-message.js';

function drawn(x: number, sentMs: number): DrawnMessage {
  const info = { kind: 'AppendEntries', epoch: 1, entries: 0, summary: {} };
  const route = { from: 'a', to: 'b', instance: 'server', sentMs, seenMs: 0, endMs: 9 };
  return {
    at: { x, y: 0 },
    flight: { ...route, id: `a:${sentMs}`, info, end: 'waiting', reason: null, appliedFaults: [] },
  };
}

test('picks the nearest message within the hit radius of a click', () => {
  const all = [drawn(0, 2), drawn(0, 1), drawn(30, 3)];
  const pressed = (x: number, isOnNode: boolean) =>
    findMessageAtPoint(all, { x, y: 0 }, isOnNode)?.flight.sentMs;
  expect([-20, 20, 60].map((x) => pressed(x, false))).toEqual([1, 3, undefined]);
  expect([-20, 25].map((x) => pressed(x, true))).toEqual([undefined, 3]);
});
