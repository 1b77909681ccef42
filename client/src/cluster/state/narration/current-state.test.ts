import { serverInstanceName } from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';
import { expect, test } from 'vitest';
import { isSilentOutage } from './current-state.js';
import { applyTraceEvent, markNodeCrashed, markNodeReachableAgain } from './narration.js';
import { emptyNarration, type Narration } from './narration-state.js';

const at = (atMs: number) => ({ atMs, seenMs: atMs });

function report(narration: Narration, incarnation: number, atMs: number): Narration {
  const event = {
    type: 'role',
    instance: serverInstanceName,
    node: 'a',
    incarnation,
    role: 'follower',
    epoch: 1,
  };
  return applyTraceEvent({}, narration, event as TraceEvent, at(atMs));
}

test('an outage was only silence if the node returns in the same incarnation', () => {
  const down = markNodeCrashed(report(emptyNarration, 1, 0), 'a', at(1));
  const back = markNodeReachableAgain(down, 'a', at(2));
  expect(isSilentOutage(report(back, 1, 3), 'a', undefined, 1)).toBe(true);
  expect(isSilentOutage(report(back, 2, 3), 'a', undefined, 1)).toBe(false);
});
