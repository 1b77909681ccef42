// @module-tag seeded

import { isSweep, listSeeds } from '@quorate/protocols/testing/seeds.js';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { simulatedProtocols } from '../../src/simulated.js';
import type { SimulatedProtocol } from '../../src/verification.js';
import { withPatchedProtocolRole } from '../../testing/runtime/index.js';
import {
  type BasicScriptStep,
  formatScriptFile,
  ScriptRunner,
  type ScriptStep,
  selectMessages,
  selectNodes,
} from '../index.js';

const runs = isSweep ? 300 : 10;
const [seed = 1] = listSeeds([20], 1);
const voters = 5;

const options = fc.constantFrom(
  {},
  { snapshotEveryEntries: 2, snapshotTrailingEntries: 0, entriesPerMessageMax: 1 },
  {
    preVote: true,
    checkQuorum: true,
    leaderNoOp: 'always',
    snapshotEveryEntries: 3,
    snapshotTrailingEntries: 1,
  },
  { checkQuorum: true, entriesPerMessageMax: 1, inflightMessagesMax: 1, commitNoticeMs: 0 },
);
const cluster: fc.Arbitrary<ScriptStep> = fc
  .record({ seed: fc.nat({ max: 1_000 }), options })
  .map((drawn) => ({ type: 'cluster', nodes: voters, protocol: 'raft', ...drawn }));

const one = fc.integer({ min: 1, max: voters }).map((number) => selectNodes(number));
const kinds = fc.constantFrom(
  [],
  ['AppendEntries'],
  ['AppendEntriesResponse'],
  ['RequestVote'],
  ['RequestVoteResponse'],
  ['SnapshotChunk'],
);
const selection = fc
  .tuple(kinds, fc.constantFrom('from', 'to', null), one)
  .map(([kind, side, node]) => selectMessages(kind, side === null ? {} : { [side]: node }));
const type = <T extends string>(...types: T[]) => fc.constantFrom(...types);

/** A random step that a user with the cluster's controls could take. */
const move: fc.Arbitrary<BasicScriptStep> = fc.oneof(
  {
    weight: 8,
    arbitrary: fc.record({
      type: type('run'),
      forMs: fc.constantFrom(1, 2, 5, 20, 60, 400),
      while: fc.constant(null),
    }),
  },
  {
    weight: 5,
    arbitrary: fc.record({
      type: type('request'),
      command: fc.record({ op: type('put'), path: fc.constant('/x'), value: fc.nat({ max: 3 }) }),
      at: one,
      name: fc.constant(null),
    }),
  },
  {
    weight: 4,
    arbitrary: fc.record({ type: type('fire'), timer: type('election', 'heartbeat'), nodes: one }),
  },
  { weight: 4, arbitrary: fc.record({ type: type('restart'), nodes: one }) },
  {
    weight: 3,
    arbitrary: fc.record({ type: type('crash'), nodes: one, survivingWrites: fc.nat({ max: 1 }) }),
  },
  { weight: 5, arbitrary: fc.record({ type: type('hold', 'release'), messages: selection }) },
  {
    weight: 6,
    arbitrary: fc.record({ type: type('deliver', 'copy', 'drop'), first: fc.boolean(), messages: selection }),
  },
  { weight: 2, arbitrary: fc.record({ type: type('isolate', 'failWrite'), nodes: one }) },
  { weight: 2, arbitrary: fc.constant({ type: 'heal' }) },
  {
    weight: 2,
    arbitrary: fc.record({ type: type('slowDisk'), nodes: one, writeMs: fc.constantFrom(1, 30) }),
  },
);

const lead: BasicScriptStep = { type: 'run', forMs: 300, while: null };
/** Steps that end all faults, including a pending write failure, and wait until all stores are equal. */
const healing: readonly BasicScriptStep[] = [
  { type: 'heal' },
  { type: 'release', messages: selectMessages() },
  { type: 'restart', nodes: selectNodes('down') },
  { type: 'run', forMs: 3_000, while: null },
  { type: 'restart', nodes: selectNodes('down') },
  {
    type: 'runUntil',
    condition: { type: 'same', what: 'store', nodes: selectNodes('all') },
    withinMs: 30_000,
  },
];
const script = fc
  .tuple(cluster, fc.array(move, { minLength: 15, maxLength: 60 }))
  .map(([first, moves]) => [first, lead, ...moves, ...healing]);

/**
 * Runs the steps that are possible and skips the rest. Returns any violation together with a script that
 * reproduces it, or null.
 */
function findViolation(steps: readonly ScriptStep[], protocol: SimulatedProtocol): string | null {
  const runner = new ScriptRunner({ findProtocol: () => protocol });
  const done: ScriptStep[] = [];
  for (const [at, step] of steps.entries()) {
    const { why } = runner.runStep(step, at);
    const isViolated = (runner.cluster?.violation ?? null) !== null;
    if (why === null || isViolated || step.type === 'runUntil') done.push(step);
    if (isViolated || (why !== null && step.type === 'runUntil')) return `${why}\n${formatScriptFile(done)}`;
  }
  return null;
}

describe('random scripts', () => {
  test('violate no invariant and end with equal stores after healing', () => {
    const property = fc.property(script, (steps) => {
      expect(findViolation(steps, simulatedProtocols.raft)).toBeNull();
    });
    fc.assert(property, { numRuns: runs, seed });
  });

  test('find a deliberately injected protocol bug and print a script that reproduces it', () => {
    const protocol = withPatchedProtocolRole(simulatedProtocols.raft, 'server', (server) => ({
      // Terms and votes never reach the disk.
      step: (state, event) =>
        server.step(state, event).map((effect) => {
          if (effect.type !== 'persist' || !effect.ops.some(({ kind }) => kind === 'set')) return effect;
          return { ...effect, ops: effect.ops.filter(({ kind }) => kind !== 'set') };
        }),
    }));
    const property = fc.property(script, (steps) => findViolation(steps, protocol) === null);
    const { failed, counterexample } = fc.check(property, { numRuns: 20, seed: 20 });
    expect(failed).toBe(true);
    const [steps = []] = counterexample ?? [];
    expect(findViolation(steps, protocol)).toMatch(
      /^durable-before-send violated at n\d: .*\ncluster 5 raft/s,
    );
  });
});
