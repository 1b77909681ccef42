import { findFacts } from '@quorate/shared/facts';
import { strategies } from '@quorate/shared/faults';
import { expect, test } from 'vitest';
import { waysToLie } from './lies.js';

test('lists the featured Byzantine strategies first and includes every strategy for PBFT', () => {
  const { telling, others } = waysToLie(findFacts('pbft')?.forgery);
  expect(telling).toEqual(['equivocating', 'silent', 'lie-to-clients']);
  expect([...telling, ...others].sort()).toEqual([...strategies].sort());
});

test('omits a Byzantine strategy that does not apply to the protocol', () => {
  const { telling, others } = waysToLie(findFacts('raft')?.forgery);
  expect(telling[0]).toBe('equivocating');
  expect([...telling, ...others]).not.toContain('forge-votes');
});
