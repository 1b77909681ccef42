// @module-tag seeded

import { listTraceInvariants } from '@quorate/checkers/registry';
import { type InvariantReport, TraceInvariantChecker } from '@quorate/checkers/traces';
import type { ProtocolName } from '@quorate/protocols/manifest';
import { isSweep, listSeeds } from '@quorate/protocols/testing/seeds.js';
import type { TraceEvent } from '@quorate/runtime/trace';
import { expect, test } from 'vitest';
import { smallPbftOptions } from '../../testing/runtime/index.js';
import type { ByzantineNodes } from '../faults/byzantine-nodes.js';
import { faultKinds } from '../faults/fault-kinds.js';
import { simulatedProtocols } from '../simulated.js';
import { runSeedSimulation, type SeedSimulationReport } from './run-seed.js';

const steps = 800;

function run(
  name: ProtocolName,
  nodes: number,
  seed: number,
  byzantineNodes: ByzantineNodes | 'beyond',
  faulty: boolean,
) {
  const found = simulatedProtocols[name];
  // Disable the simulator's own checker, which would end the run at the first violation before any node could
  // report it.
  const blind = {
    invariants: [],
    afterStep: () => null,
    afterCrash: () => undefined,
    markByzantine: () => undefined,
  };
  const protocol = byzantineNodes === 'beyond' ? { ...found, createChecker: () => blind } : found;
  const protocolOptions = name === 'pbft' ? smallPbftOptions : undefined;
  const events: TraceEvent[] = [];
  const faults = new Set(faulty ? faultKinds.filter((kind) => kind !== 'byzantine') : []);
  const onTrace = (batch: readonly TraceEvent[]): void => void events.push(...batch);
  const report: SeedSimulationReport = runSeedSimulation({
    protocol,
    protocolOptions,
    nodes,
    seed,
    steps,
    faults,
    byzantineNodes,
    onTrace,
  });
  const checker = new TraceInvariantChecker(
    listTraceInvariants(name, protocol.parseOptions(protocolOptions ?? {})),
  );
  for (const event of events) checker.add(event, event.wallMs);
  const safety = (...known: string[]): InvariantReport => checker.verdict(new Set(known));
  const proven = new Set(events.flatMap((event) => (event.type === 'evidence' ? [event.signer] : [])));
  return { report, safety, proven };
}

const colluding = (...colluders: string[]): ByzantineNodes =>
  new Map(colluders.map((node) => [node, { strategies: ['colluding'], plan: 3, colluders }]));
const violated = ({ invariants }: InvariantReport): string[] =>
  invariants.filter(({ verdict }) => verdict === 'violated').map(({ invariant }) => invariant);

test.each(['raft', 'pbft', 'paxos'] as const)(
  '%s: the traces of correct nodes show no invariant violation under any kind of fault',
  (name) => {
    for (const seed of listSeeds([1], 4)) {
      const { report, safety } = run(name, name === 'pbft' ? 4 : 3, seed, new Map(), true);
      // A fresh seed may exceed the fault model, and a violation is then expected.
      if (isSweep && !['clean', 'violated', 'undecided'].includes(report.verdict)) continue;
      expect(report.verdict, `seed ${seed}`).toBe('clean');
      const { invariants } = safety();
      expect({ seed, violated: invariants.filter(({ verdict }) => verdict === 'violated') }).toEqual({
        seed,
        violated: [],
      });
      if (isSweep) continue;
      // Lease reads are reported only if leases are enabled.
      expect(invariants.every(({ checked, kind }) => checked > 0 || kind === 'fresh-reads')).toBe(true);
    }
  },
);

test('PBFT with f Byzantine nodes: the traces of the correct nodes show no invariant violation', () => {
  const { safety } = run('pbft', 4, 1, colluding('node1'), false);
  expect(violated(safety('node1'))).toEqual([]);
});

test('PBFT with f + 1 colluding nodes: the traces of the correct nodes show an agreement violation', () => {
  const runs = [1, 2, 3, 4].map((seed) => run('pbft', 4, seed, 'beyond', false));
  // In some seeds one of the colluders never has to equivocate.
  const minRuns = 3;
  const byzantineIdsOf = ({ byzantineNodes }: SeedSimulationReport): string[] => Object.keys(byzantineNodes);
  const known = runs.filter(({ safety, report }) =>
    violated(safety(...byzantineIdsOf(report))).includes('agreement'),
  );
  expect(known.length).toBeGreaterThanOrEqual(minRuns);
  expect(runs.filter(({ proven }) => proven.size === 2).length).toBeGreaterThanOrEqual(minRuns);
  for (const { report, proven } of runs)
    expect(byzantineIdsOf(report)).toEqual(expect.arrayContaining([...proven]));
});
