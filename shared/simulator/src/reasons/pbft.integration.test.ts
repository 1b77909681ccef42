// @module-tag seeded

import { pbftRules } from '@quorate/protocols/pbft/rules.js';
import { isSweep, listSeeds } from '@quorate/protocols/testing/seeds.js';
import { simulatorStrategies } from '@quorate/runtime/faults';
import { expect, test } from 'vitest';
import { clientOracle } from '../../testing/pbft-client-reasons.js';
import { replicaOracle } from '../../testing/pbft-replica-reasons.js';
import { ReasonChecker } from '../../testing/reasons.js';
import { simulatedProtocols } from '../simulated.js';

/** The reasons that these seeds do not reach. `pbft/test/reasons.test.ts` has a case for each. */
const rareReasons = [
  'not-from-primary',
  'superseded-vote',
  'prepare-from-primary',
  'state-unavailable',
  'state-unproven',
  'state-unwanted',
  'view-change-invalid',
  'few-usable-view-changes',
  'new-view-unchecked',
  'new-view-unproven',
  'new-view-wrong',
  'new-view-refused',
  'batch-not-committed',
  'queue-full',
  'not-permitted',
  'own-message',
  'view-too-high',
];

test('every delivered message has a reason, which is the branch that the code took', () => {
  const checker = new ReasonChecker(simulatedProtocols.pbft, pbftRules, {
    server: replicaOracle,
    client: clientOracle,
  });
  for (const seed of listSeeds([4, 7, 18, 20], 10)) {
    // Each strategy is used in turn, by the first primary and then by the second.
    const node = `node${1 + (Math.floor(seed / simulatorStrategies.length) % 2)}`;
    const strategies = simulatorStrategies.filter((_, i, all) => i === seed % all.length);
    const byzantineNodes = new Map([[node, { strategies, plan: seed, colluders: [node] }]]);
    // A short log reaches the watermarks, and is cheap to copy before every step.
    const protocolOptions = {
      checkpointInterval: 2,
      window: 4,
      viewTimeoutMs: 300,
      viewTimeoutMaxMs: 1_200,
      oneEntryPerCommand: seed % 3 === 0,
    };
    checker.run({ seed, nodes: seed % 5 === 0 ? 5 : 4, steps: 1_500, protocolOptions, byzantineNodes });
    expect(checker.problems, `seed ${seed}`).toEqual([]);
  }
  const protocolOptions = {
    window: 4,
    checkpointInterval: 2,
    quorumSize: 2,
    unsafeDisabledRules: ['commit-phase'],
  };
  checker.run({
    seed: 1,
    nodes: 4,
    steps: 300,
    protocolOptions,
    faults: new Set(),
    stopOnInvariants: new Set(),
  });
  expect(checker.problems).toEqual([]);
  if (!isSweep) expect(checker.unseen).toEqual(rareReasons);
});
