// @module-tag seeded

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { computeQuorumValue, getReplicationTargets, isQuorum } from '../configuration.js';

const nodes = ['n1', 'n2', 'n3', 'n4', 'n5', 'n6', 'n7'];
const some = fc.subarray(nodes, { minLength: 1 });
const configurations = fc.record({
  voters: some,
  incoming: fc.option(some),
  learners: fc.subarray(nodes),
});
const valuesOf = fc.array(fc.nat(6), { minLength: nodes.length, maxLength: nodes.length });

it('a joint configuration lists a server only once if it is both an old and a new voter', () => {
  const configuration = { voters: ['a', 'b', 'c'], incoming: ['b', 'c', 'd'], learners: [] };
  expect(getReplicationTargets(configuration, 'b')).toEqual(['a', 'c', 'd']);
});

describe('configuration quorums', () => {
  const options = { quorumSize: 0 };

  it('any two quorums of a joint configuration share one of the old voters and one of the new voters', () => {
    fc.assert(
      fc.property(configurations, fc.subarray(nodes), fc.subarray(nodes), (configuration, a, b) => {
        const isOne = (set: readonly string[]): boolean =>
          isQuorum({ configuration, options }, (node) => set.includes(node));
        fc.pre(isOne(a) && isOne(b));
        for (const side of [configuration.voters, configuration.incoming ?? configuration.voters]) {
          expect(side.some((node) => a.includes(node) && b.includes(node))).toBe(true);
        }
      }),
    );
  });

  it('`computeQuorumValue` returns the highest index that a quorum of voters has reached', () => {
    fc.assert(
      fc.property(configurations, valuesOf, (configuration, values) => {
        const valueAt = (node: string): number => values[nodes.indexOf(node)] ?? 0;
        const reached = computeQuorumValue({ configuration, options }, valueAt);
        expect(isQuorum({ configuration, options }, (node) => valueAt(node) >= reached)).toBe(true);
        expect(isQuorum({ configuration, options }, (node) => valueAt(node) > reached)).toBe(false);
      }),
    );
  });
});
