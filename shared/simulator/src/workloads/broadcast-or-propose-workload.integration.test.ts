// @module-tag seeded

import {
  type Effect,
  formatBroadcastId,
  type InvariantChecker,
  isDeliveredBroadcast,
  isRecoveredDeliveries,
  type NodeId,
  type Violation,
} from '@quorate/protocols/core';
import type { ProtocolName } from '@quorate/protocols/manifest';
import { isSweep, listSeeds } from '@quorate/protocols/testing/seeds.js';
import { isFull } from '@quorate/protocols/testing/suite.js';
import { describe, expect, test } from 'vitest';
import { withPatchedProtocolRole } from '../../testing/runtime/index.js';
import { type FaultKind, faultKinds } from '../faults/fault-kinds.js';
import { runSeedSimulation, type SeedSimulationReport } from '../seeds/run-seed.js';
import { shrinkFailingFaults } from '../seeds/shrink.js';
import { TranscriptLog } from '../seeds/transcript.js';
import { simulatedProtocols } from '../simulated.js';
import type { SimulatedProtocol } from '../verification.js';

const swarm: ReadonlySet<FaultKind> = new Set(faultKinds);
const steps = 800;

/** Checks only agreement: a message delivered by one remaining node is delivered by all of them. */
class AgreementChecker implements InvariantChecker<unknown, unknown> {
  readonly invariants = [
    { name: 'agreement', description: 'All remaining nodes deliver the same messages.' },
  ];
  readonly #delivered = new Map<NodeId, Set<string>>();

  afterStep(node: NodeId, _state: unknown, _event: unknown, effects: readonly Effect<unknown>[]): null {
    const delivered = this.#delivered.get(node) ?? new Set();
    this.#delivered.set(node, delivered);
    for (const effect of effects) {
      if (effect.type !== 'indicate') continue;
      if (isDeliveredBroadcast(effect.output)) delivered.add(formatBroadcastId(effect.output));
      if (isRecoveredDeliveries(effect.output))
        for (const each of effect.output.deliveries) delivered.add(formatBroadcastId(each));
    }
    return null;
  }

  afterCrash(): void {
    // Deliveries survive a crash.
  }

  atQuiescence(remaining: readonly NodeId[]): Violation | null {
    const all = new Set(remaining.flatMap((node) => [...(this.#delivered.get(node) ?? [])]));
    for (const node of remaining) {
      const lacked = [...all].find((name) => !this.#delivered.get(node)?.has(name));
      if (lacked !== undefined)
        return { invariant: 'agreement', node, reason: `it never delivered ${lacked}` };
    }
    return null;
  }
}

/**
 * Returns the named broadcast protocol with agreement as its only checked invariant. All three nodes are
 * initial members (voters), because a node that joins later may miss messages.
 */
function withAgreementChecker(name: ProtocolName): SimulatedProtocol {
  const protocol = simulatedProtocols[name];
  return {
    ...protocol,
    voters: { min: 3, max: 9, canChange: false },
    sampleOptions: () => protocol.parseOptions({}),
    createChecker: () => new AgreementChecker(),
  };
}

function firstViolation(
  protocol: SimulatedProtocol,
  seeds: number,
  faults = swarm,
): SeedSimulationReport | null {
  for (let seed = 1; seed <= seeds; seed++) {
    const report = runSeedSimulation({ protocol, nodes: 3, seed, steps, faults });
    if (report.verdict === 'violated') return report;
  }
  return null;
}

describe('senders that crash during a broadcast', () => {
  const crashes: ReadonlySet<FaultKind> = new Set(['crashes', 'loss', 'delay']);

  test('violate agreement under best-effort broadcast', () => {
    expect(firstViolation(withAgreementChecker('best-effort'), 10, crashes)).toMatchObject({
      invariant: 'agreement',
    });
  });

  test('do not violate agreement under reliable broadcast', () => {
    expect(firstViolation(withAgreementChecker('reliable'), 10, crashes)).toBeNull();
  });

  test('are needed to violate agreement under best-effort broadcast', () => {
    expect(
      firstViolation(withAgreementChecker('best-effort'), 10, new Set(['loss', 'delay', 'duplication'])),
    ).toBeNull();
  });
});

describe.each(['best-effort', 'reliable'] as const)('simulating %s broadcast', (name) => {
  const protocol = simulatedProtocols[name];

  test('keeps its invariants under all fault kinds', () => {
    const verdicts = new Set<string>();
    for (const seed of listSeeds([1, 2], 6)) {
      const { verdict, acknowledged, reason } = runSeedSimulation({
        protocol,
        nodes: 5,
        seed,
        steps,
        faults: swarm,
      });
      expect(reason, `seed ${seed}`).toBe('');
      if (!isSweep) expect(acknowledged).toBeGreaterThan(0);
      verdicts.add(verdict);
    }
    if (!isSweep) expect(verdicts).toContain('clean');
  });

  test('executes identically whether or not a transcript is recorded', () => {
    const options = { protocol, nodes: 3, seed: 5, steps, faults: swarm };
    const report = runSeedSimulation(options);
    const transcript = new TranscriptLog();
    expect(runSeedSimulation({ ...options, transcript })).toEqual(report);
    expect(transcript.lines().join('\n')).toMatch(/node\d +delivers node\d\/\d+\/\d+, \d+ bytes: m\d+/);
  });

  if (isFull)
    test('reports a liveness violation if the protocol ignores the completion of its disk writes', () => {
      const deaf = withPatchedProtocolRole(protocol, 'server', (server) => ({
        step: (state, event) => (event.type === 'persisted' ? [] : server.step(state, event)),
      }));
      const report = runSeedSimulation({ protocol: deaf, nodes: 3, seed: 1, steps: 200, faults: new Set() });
      expect(report).toMatchObject({ verdict: 'violated', invariant: 'progress' });
    });
});

if (isFull)
  test('shrinks the faults of a failing run to the single crash that violates agreement', () => {
    const protocol = withAgreementChecker('best-effort');
    const faults: ReadonlySet<FaultKind> = new Set(['crashes', 'loss', 'delay', 'clock-jumps', 'pauses']);
    const report = firstViolation(protocol, 10, faults);
    if (report === null) throw new Error('no seed broke agreement');
    const options = { protocol, nodes: 3, seed: report.seed, steps, faults };
    const shrunk = shrinkFailingFaults(options, report);
    expect(shrunk.report.invariant).toBe('agreement');
    expect(shrunk.actions.length).toBeLessThanOrEqual(3);
    expect([...shrunk.faults]).toContain('crashes');
  });

describe('a liveness property that stops holding after it was met', () => {
  /**
   * Runs a simulation with a stubbed liveness check and returns its verdict. The stub returns `answers` in
   * order, and then keeps returning the last one.
   */
  const verdictOf = (answers: readonly boolean[]): SeedSimulationReport['verdict'] => {
    let asked = 0;
    const checker: InvariantChecker<unknown, unknown> = {
      invariants: [],
      afterStep: () => null,
      afterCrash: () => undefined,
      atQuiescence: () => {
        const holds = answers[Math.min(asked, answers.length - 1)];
        asked += 1;
        return holds === true
          ? null
          : { invariant: 'agreement', node: 'node1', reason: 'it lacks something' };
      },
    };
    const found = simulatedProtocols['best-effort'];
    const protocol = { ...found, createChecker: () => checker };
    return runSeedSimulation({ protocol, nodes: 3, seed: 1, steps: 100, faults: new Set() }).verdict;
  };

  test('is accepted if it holds again in time', () => {
    expect(verdictOf([true, false, false, true])).toBe('clean');
  });

  test('is a violation if it never holds again', () => {
    expect(verdictOf([true, false])).toBe('violated');
  });
});
