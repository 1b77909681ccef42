import { byzantineStrategies } from '@quorate/shared/faults';
import { findManifest } from '@quorate/shared/manifest';
import { expect, test } from 'vitest';
import { getByzantineStrategyChoices } from './byzantine-strategies.js';

test('offers every Byzantine strategy for PBFT, with the most visible ones first', () => {
  const { featured, others } = getByzantineStrategyChoices(findManifest('pbft')?.mutator);
  expect(featured).toEqual(['equivocating', 'forge-votes', 'silent', 'colluding']);
  expect([...featured, ...others].sort()).toEqual([...byzantineStrategies].sort());
});

test('omits a Byzantine strategy that does not apply to the protocol', () => {
  const { featured, others } = getByzantineStrategyChoices(findManifest('raft')?.mutator);
  expect(featured[0]).toBe('equivocating');
  expect([...featured, ...others]).not.toContain('forge-votes');
});
