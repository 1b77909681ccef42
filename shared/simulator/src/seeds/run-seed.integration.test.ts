// @module-tag seeded

import { decodeOperation } from '@quorate/protocols/commands';
import type { Effect } from '@quorate/protocols/core';
import { encodeValue } from '@quorate/protocols/encoding';
import { forEachSeed, isSweep, listSeeds } from '@quorate/protocols/testing/seeds.js';
import { isFull } from '@quorate/protocols/testing/suite.js';
import { describe, expect, test } from 'vitest';
import { withPatchedProtocolRole } from '../../testing/runtime/index.js';
import { sampleFaultBudget } from '../faults/budget.js';
import { type FaultKind, faultKinds } from '../faults/fault-kinds.js';
import { simulatedProtocols } from '../simulated.js';
import type { SimulatedProtocol } from '../verification.js';
import { formsBatches, runSeedSimulation, type SeedSimulationReport } from './run-seed.js';
import { createSimulatedNodeIds } from './seed-cluster.js';
import { TranscriptLog } from './transcript.js';

const swarm: ReadonlySet<FaultKind> = new Set(faultKinds);
const none: ReadonlySet<FaultKind> = new Set();
const steps = 1500;

const raft = simulatedProtocols.raft;
const pbft = simulatedProtocols.pbft;

/**
 * Returns a faulty version of Raft in which `change` rewrites the actions (effects) that a server requests.
 */
function broken(change: (effects: readonly Effect<unknown>[]) => Effect<unknown>[]): SimulatedProtocol {
  return withPatchedProtocolRole(raft, 'server', (server) => ({
    step: (state, event) => change(server.step(state, event)),
  }));
}

/** Runs seeds from 1 upwards and returns the first report with a violation. */
function firstViolation(protocol: SimulatedProtocol, maxSeeds: number): SeedSimulationReport | null {
  for (let seed = 1; seed <= maxSeeds; seed++) {
    const report = runSeedSimulation({ protocol, nodes: 3, seed, steps, faults: swarm });
    if (report.verdict === 'violated') return report;
  }
  return null;
}

describe('runSeedSimulation', () => {
  test.each(['raft', 'multi-paxos', 'zab'] as const)(
    'commits batches under %s in a seed with backlogs',
    (name) => {
      const options = Array.from({ length: 200 }, (_, seed) => ({
        protocol: simulatedProtocols[name],
        nodes: 3,
        seed,
        steps,
        faults: none,
      })).find(formsBatches);
      const report = options && runSeedSimulation(options);
      expect(report?.verdict).toBe('clean');
      expect(report?.batched).toBeGreaterThan(0);
    },
  );

  if (isFull)
    test('is deterministic under every kind of fault', () => {
      const kinds = new Set<string>();
      for (let seed = 9; kinds.size < 12; seed++) {
        expect(seed).toBeLessThan(60);
        const options = { protocol: raft, nodes: 5, seed, steps, faults: swarm };
        const report = runSeedSimulation(options);
        // Repeat only the seeds that contain a new kind of fault.
        if (report.schedule.every(({ fault }) => kinds.has(fault.type))) continue;
        expect(runSeedSimulation(options)).toEqual(report);
        for (const { fault } of report.schedule) kinds.add(fault.type);
      }
    });

  test('executes identically whether or not a transcript is recorded', () => {
    const options = { protocol: raft, nodes: 3, seed: 1, steps, faults: swarm };
    const transcript = new TranscriptLog();
    expect(runSeedSimulation({ ...options, transcript })).toEqual(runSeedSimulation(options));
    const lines = transcript.lines();
    for (const part of [
      'nemesis',
      'sends AppendEntries(',
      'receives ',
      'is lost: ',
      'is leader in epoch',
      '/user',
    ])
      expect(
        lines.some((line) => line.includes(part)),
        part,
      ).toBe(true);
    const times = lines.map((line) => Number.parseFloat(line));
    expect(times).toEqual(times.toSorted((a, b) => a - b));
  });

  test('executes identically whether or not tracing is on, even with a hostile client', () => {
    for (const seed of [8, 9]) {
      const options = { protocol: raft, nodes: 3, seed, steps: 400, faults: swarm };
      expect(runSeedSimulation({ ...options, onTrace: () => undefined })).toEqual(runSeedSimulation(options));
    }
  });

  test('reads back the written paths after all faults have ended', () => {
    const transcript = new TranscriptLog();
    runSeedSimulation({ protocol: raft, nodes: 3, seed: 1, steps, faults: swarm, transcript });
    const lines = transcript.lines();
    const after = lines.slice(lines.findIndex((line) => line.includes('all faults end')));
    const readers = new Set(after.flatMap((line) => /(node\d)\/user +ok of get/.exec(line)?.[1] ?? []));
    expect(readers).toEqual(new Set(['node1', 'node2', 'node3']));
  });

  test('stops injecting faults when the step limit or the time limit is reached', () => {
    const options = { protocol: raft, nodes: 3, seed: 1, faults: swarm };
    const bySteps = runSeedSimulation({ ...options, steps });
    expect(bySteps.steps).toBeGreaterThanOrEqual(steps);
    expect(bySteps.faultyMs).toBeGreaterThan(700);
    const byTime = runSeedSimulation({ ...options, steps, untilMs: 700 });
    expect(byTime.faultyMs).toBeLessThanOrEqual(700);
    expect(byTime.schedule.every(({ atMs }) => atMs <= 700)).toBe(true);
  });

  test('injects only the scheduled faults whose ids are given', () => {
    const options = { protocol: raft, nodes: 3, seed: 1, steps, faults: swarm };
    const [first, , third] = runSeedSimulation(options).schedule;
    const actions = new Set([first?.id ?? '', third?.id ?? '']);
    expect(runSeedSimulation({ ...options, actions }).schedule).toEqual([first, third]);
  });

  test('gives different runs for different seeds', () => {
    const options = { protocol: raft, nodes: 3, steps, faults: swarm };
    expect(runSeedSimulation({ ...options, seed: 1 }).hash).not.toBe(
      runSeedSimulation({ ...options, seed: 2 }).hash,
    );
  });

  test('commits writes when there are no faults', () => {
    const report = runSeedSimulation({ protocol: raft, nodes: 5, seed: 3, steps, faults: none });
    expect(report).toMatchObject({ verdict: 'clean', violation: null });
    expect(report.acknowledged).toBeGreaterThan(5);
  });

  test('notifies leaders and followers when links go down and up', () => {
    const seen = new Set<string>();
    const watched = withPatchedProtocolRole(raft, 'server', (server) => ({
      step: (state, event) => {
        if (event.type === 'peerUp' || event.type === 'peerDown')
          seen.add(`${server.observe(state).role} ${event.type}`);
        return server.step(state, event);
      },
    }));
    for (let seed = 1; seed <= 6; seed++) {
      runSeedSimulation({ protocol: watched, nodes: 3, seed, steps, faults: swarm });
    }
    for (const role of ['leader', 'follower']) {
      expect(seen).toContain(`${role} peerDown`);
      expect(seen).toContain(`${role} peerUp`);
    }
  });

  test('runs a single-node cluster', () => {
    expect(runSeedSimulation({ protocol: raft, nodes: 1, seed: 1, steps, faults: swarm }).verdict).toBe(
      'clean',
    );
  });

  test('never reports a run as passed if it loses more nodes than the cluster tolerates', () => {
    const verdicts = new Set<string>();
    // About one seed in 25 loses two or all nodes, and some of those runs end before it happens.
    for (let seed = 95; verdicts.size < 2 && seed <= 400; seed++) {
      const mayLoseQuorum = sampleFaultBudget(seed, createSimulatedNodeIds(3)).gone.length > 1;
      if (!mayLoseQuorum && verdicts.has('clean')) continue;
      const faults = new Set(['lost-disks', 'left-down'] as const);
      const { verdict, schedule } = runSeedSimulation({
        protocol: raft,
        nodes: 3,
        seed,
        steps: 2_000,
        faults,
      });
      expect(verdict).toBe(schedule.length > 1 ? 'too-few-nodes' : 'clean');
      verdicts.add(verdict);
    }
    expect(verdicts.size).toBe(2);
  });
});

/** Expects that no seed violates an invariant within the protocol's fault model. */
function expectNoViolation(
  protocol: SimulatedProtocol,
  nodes: number,
  seeds: readonly number[],
): Promise<void> {
  return forEachSeed(seeds, (seed) => {
    const { verdict, reason } = runSeedSimulation({ protocol, nodes, seed, steps, faults: swarm });
    // A fresh seed may exceed the fault model, and a violation is then expected.
    if (!isSweep || verdict === 'violated' || verdict === 'undecided') expect(reason).toBe('');
  });
}

describe('Raft under all fault kinds', () => {
  test.each([
    [3, [1, 2, 3]],
    [4, [1, 2, 3]],
    [5, [1, 2, 3, 4, 5]],
    [7, [1, 2, 3]],
  ])('keeps its invariants with %i nodes', (nodes, seeds) =>
    expectNoViolation(raft, nodes, listSeeds(seeds, 30)),
  );
});

describe('PBFT under all fault kinds, including Byzantine nodes', () => {
  test.each(isFull ? [4, 5, 7, 10] : [4, 7])('keeps its invariants with %i nodes', (nodes) =>
    expectNoViolation(pbft, nodes, nodes === 4 ? listSeeds([1, 2, 3], 20) : listSeeds([1], 8)),
  );
});

describe('the invariant checkers', () => {
  test('detect a node that replies before its write is durable', () => {
    const eager = broken((effects) =>
      effects.map((effect) => {
        if (effect.type !== 'send') return effect;
        const { after: _, ...send } = effect;
        return send;
      }),
    );
    expect(firstViolation(eager, 20)?.invariant).toBe('durable-before-send');
  });

  test('detect a node that does not persist its term and vote', () => {
    const forgetful = broken((effects) =>
      effects.map((effect) =>
        effect.type === 'persist' ? { ...effect, ops: effect.ops.filter((op) => op.kind !== 'set') } : effect,
      ),
    );
    expect(firstViolation(forgetful, 60)?.verdict).toBe('violated');
  });

  test('detect a cluster that never answers after all faults have ended', () => {
    const mute = broken((effects) => effects.filter((effect) => effect.type !== 'commit'));
    expect(firstViolation(mute, 3)?.invariant).toBe('progress');
  });

  test('excuse stale reads only if clocks drifted more than the protocol assumes', () => {
    const nothing = encodeValue({ ok: true, op: 'get', path: '/', value: 'old', version: 1 });
    const lying = withPatchedProtocolRole(raft, 'client', (client) => ({
      step: (state, event) => {
        if (event.type !== 'read') return client.step(state, event);
        const { request } = event;
        return decodeOperation(event.operation).op === 'get'
          ? [{ type: 'reply', request, result: nothing }]
          : [{ type: 'refuse', request, error: 'busy' }];
      },
    }));
    const stale: SimulatedProtocol = {
      ...lying,
      faultModel: { ...lying.faultModel, clocks: () => ({ driftPercent: 10, jumps: false }) },
    };
    const seen = new Set<string>();
    // Few seeds include a clock jump, so start near one that does.
    for (let seed = 200; seed <= 1_200 && seen.size < 2; seed++) {
      const faults = new Set(['clock-jumps'] as const);
      const { verdict, invariant, schedule } = runSeedSimulation({
        protocol: stale,
        nodes: 3,
        seed,
        steps: 300,
        faults,
      });
      if (invariant !== 'linearizability') continue;
      expect(verdict).toBe(schedule.length > 0 ? 'beyond-clock-bound' : 'violated');
      seen.add(verdict);
    }
    expect(seen.size).toBe(2);
  });

  test('detect a cluster that answers a write without a quorum', () => {
    const result = { ok: false, op: 'put', path: '/', reason: 'full', value: null, version: 0 };
    const hasty = withPatchedProtocolRole(raft, 'client', () => ({
      step: (_state, event) => {
        if (event.type === 'propose')
          return [{ type: 'reply', request: event.request, result: encodeValue(result) }];
        return event.type === 'read' ? [{ type: 'refuse', request: event.request, error: 'busy' }] : [];
      },
    }));
    const faults = new Set(['left-down', 'lost-disks'] as const);
    let beyond = 0;
    for (let seed = 91; seed <= 120; seed++) {
      // If all three nodes are lost, none can answer.
      if (sampleFaultBudget(seed, createSimulatedNodeIds(3)).gone.length !== 2) continue;
      const { invariant, schedule } = runSeedSimulation({ protocol: hasty, nodes: 3, seed, steps, faults });
      if (schedule.length < 2) continue;
      expect(invariant).toBe('no-quorum');
      beyond += 1;
    }
    expect(beyond).toBeGreaterThan(0);
  });
});
