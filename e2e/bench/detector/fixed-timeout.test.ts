import { expect, test } from 'vitest';
import { falseSuspicions, lastHeardMs, suspectsAt } from './fixed-timeout.js';
import type { Seen } from './seen.js';

const heard = (atMs: number, node = 'a'): Seen => ({ atMs, what: 'received', node });
const ended: Seen = { atMs: 1_700, what: 'link-ended', node: 'a' };

test('suspects a node one timeout after its last message, or as soon as its link closes', () => {
  const seen = [heard(1_000), heard(1_500), heard(1_900, 'b')];
  expect(suspectsAt(seen, 'a', 1_000, 5_000)).toBe(2_500);
  expect(suspectsAt([...seen, ended], 'a', 1_000, 5_000)).toBe(1_700);
  expect(suspectsAt(seen, 'c', 1_000, 5_000)).toBeNull();
});

test('ignores messages that arrive after the given time', () => {
  const seen = [heard(1_000), heard(9_000)];
  expect(lastHeardMs(seen, 'a', 5_000)).toBe(1_000);
  expect(suspectsAt(seen, 'a', 1_000, 5_000)).toBe(2_000);
});

test('counts a gap longer than the timeout as a false suspicion only if another message follows', () => {
  const seen = [heard(0), heard(100, 'b'), heard(900), heard(2_000), heard(3_500, 'b')];
  expect(falseSuspicions(seen, 1_000)).toBe(2);
  expect(falseSuspicions(seen, 5_000)).toBe(0);
});
