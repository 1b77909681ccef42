import { expect, test } from 'vitest';
import { isNewerConfiguration, maxVoters } from '../configuration-id.js';
import { maxMessageNodeIdLength } from '../messages.js';
import { isValidVoterList } from '../servers.js';

test.each<[string, number, number, boolean]>([
  ['a later entry of the same term', 2, 8, true],
  ['the same entry', 2, 7, false],
  ['an earlier entry', 2, 6, false],
  ['an earlier entry of a later term', 3, 6, true],
  ['a later entry of an earlier term', 1, 8, false],
])('compares configuration ids by term and then index: %s', (_what, term, index, isLater) => {
  expect(isNewerConfiguration({ term, index }, { term: 2, index: 7 })).toBe(isLater);
});

test('accepts only non-empty voter lists of distinct, valid ids within the size limit', () => {
  const nodes = Array.from({ length: maxVoters }, (_, i) => `${i}`.padEnd(maxMessageNodeIdLength, 'x'));
  expect(isValidVoterList(nodes)).toBe(true);
  expect(isValidVoterList(['a'])).toBe(true);
  for (const wrong of [[], [...nodes, 'a'], ['a', 'a'], ['a', ''], ['__proto__'], [`${nodes[0]}x`, 'a']])
    expect(isValidVoterList(wrong)).toBe(false);
});
