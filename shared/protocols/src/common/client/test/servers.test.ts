import { expect, test } from 'vitest';
import { maxNodeIdLength, maxVoters } from '../../../core/index.js';
import { isNewerConfiguration } from '../messages.js';
import { getServersToTry, isValidVoterList } from '../servers.js';
import { createClientWithSession, TestClient } from './client.js';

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
  const nodes = Array.from({ length: maxVoters }, (_, i) => `${i}`.padEnd(maxNodeIdLength, 'x'));
  expect(isValidVoterList(nodes)).toBe(true);
  expect(isValidVoterList(['a'])).toBe(true);
  for (const wrong of [[], [...nodes, 'a'], ['a', 'a'], ['a', ''], ['__proto__'], [`${nodes[0]}x`, 'a']])
    expect(isValidVoterList(wrong)).toBe(false);
});

test('ignores a list of servers whose term is implausibly far ahead', () => {
  const z = createClientWithSession();
  const announce = (term: number): readonly string[] => {
    const message = { type: 'clusterServers', configuration: { term, index: 1 }, servers: ['s1'] } as const;
    z.step({ type: 'deliver', from: 's1', message });
    return z.state.servers;
  };
  expect([announce(2 ** 40), announce(2)]).toEqual([['s1', 's2', 's3'], ['s1']]);
});

test('a client on a server without links tries only that server', () => {
  const { state } = new TestClient({}, 's2');
  expect(getServersToTry(state)).toEqual(['s2']);
});
