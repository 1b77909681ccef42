import { expect, test } from 'vitest';
import { countFalseSuspicions, findLastReceivedMs } from './fixed-timeout.js';
import type { DetectorObservation } from './observations.js';

const received = (atMs: number, node = 'a'): DetectorObservation => ({ atMs, what: 'received', node });

test('ignores messages that arrive after the end of the observed period', () => {
  const seen = [received(1_000), received(9_000)];
  expect(findLastReceivedMs(seen, 'a', 5_000)).toBe(1_000);
});

test('counts a silence longer than the timeout as a false suspicion if the node later sends again', () => {
  const seen = [received(0), received(100, 'b'), received(900), received(2_000), received(3_500, 'b')];
  expect(countFalseSuspicions(seen, 1_000)).toBe(2);
  expect(countFalseSuspicions(seen, 5_000)).toBe(0);
});
