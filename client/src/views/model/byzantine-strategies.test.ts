import { byzantineStrategies } from '@quorate/shared/faults';
import { findManifest } from '@quorate/shared/manifest';
import { expect, test } from 'vitest';
import { byzantineStrategyChoices } from './byzantine-strategies.js';

test('lists the featured Byzantine strategies first and includes every strategy for PBFT', () => {
  const { featured, others } = byzantineStrategyChoices(findManifest('pbft')?.mutator);
  expect(featured).toEqual(['equivocating', 'silent', 'corrupt-replies']);
  expect([...featured, ...others].sort()).toEqual([...byzantineStrategies].sort());
});

test('omits a Byzantine strategy that does not apply to the protocol', () => {
  const { featured, others } = byzantineStrategyChoices(findManifest('raft')?.mutator);
  expect(featured[0]).toBe('equivocating');
  expect([...featured, ...others]).not.toContain('forge-votes');
});
