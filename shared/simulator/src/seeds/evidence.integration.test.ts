// @module-tag seeded

import type { InvariantChecker, NodeId, Signed } from '@quorate/protocols/core';
import { isSweep, listSeeds } from '@quorate/protocols/testing/seeds.js';
import type { SimulatorStrategy } from '@quorate/runtime/faults';
import { describe, expect, it } from 'vitest';
import { faultKinds, runSeedSimulation, type SeedSimulationReport } from '../index.js';
import { simulatedProtocols } from '../simulated.js';
import type { SimulatedProtocol } from '../verification.js';

const { pbft } = simulatedProtocols;

function run(
  protocol: SimulatedProtocol,
  seed: number,
  nodes: number,
  strategy?: SimulatorStrategy,
  byzantineNode = 'node1',
): SeedSimulationReport {
  const colluders = [byzantineNode];
  const byzantineNodes = new Map(
    strategy === undefined
      ? []
      : [[byzantineNode, { strategies: [strategy], plan: seed, colluders }] as const],
  );
  return runSeedSimulation({
    protocol,
    nodes,
    seed,
    steps: 1_500,
    faults: new Set(faultKinds),
    byzantineNodes,
  });
}

describe('an equivocating PBFT replica', () => {
  it.each<SimulatorStrategy>(['equivocating', 'corrupt-digest'])(
    'is exposed by its own conflicting signed messages when it uses the strategy %s',
    (strategy) => {
      for (const seed of listSeeds([1], 12)) {
        const { provenByzantine, invariant } = run(pbft, seed, 4, strategy);
        expect(invariant, `seed ${seed}`).not.toBe('false-evidence');
        // In some seeds it is lost, or never becomes primary.
        if (!isSweep) expect(provenByzantine).toContain('node1');
      }
    },
  );
});

describe('a Byzantine PBFT replica that does not equivocate', () => {
  it.each<SimulatorStrategy>(['silent', 'forge-votes', 'corrupt-replies'])(
    'leaves no proof of equivocation when it uses the strategy %s',
    (strategy) => {
      for (const seed of listSeeds([1], 6))
        expect(run(pbft, seed, 4, strategy).provenByzantine, `seed ${seed}`).toEqual([]);
    },
  );
});

describe('a correct replica', () => {
  it('is never accused of equivocation, even if it crashes or has Byzantine peers', () => {
    for (const seed of listSeeds([1, 3], 18)) {
      const { provenByzantine } = run(
        pbft,
        seed,
        seed % 3 === 0 ? 7 : 4,
        seed % 2 === 0 ? 'corrupt-digest' : 'forge-votes',
      );
      expect(
        provenByzantine.filter((node) => node !== 'node1'),
        `seed ${seed}`,
      ).toEqual([]);
    }
  });

  it('fails the simulation if a bug causes it to be accused of equivocation', () => {
    const careless: SimulatedProtocol = {
      ...pbft,
      signed: {
        statementsIn: () => [],
        ...pbft.signed,
        claimOf: (statement: Signed<unknown>, voters: readonly NodeId[]) => {
          const claim = pbft.signed?.claimOf?.(statement, voters) ?? null;
          return claim === null ? null : { what: claim.what, slot: 'one for all' };
        },
      },
    };
    expect(run(careless, 1, 4)).toMatchObject({ verdict: 'violated', invariant: 'false-evidence' });
  });
});

/**
 * Returns a copy of the protocol that records in `contradictions` whenever a sender contradicts itself. An
 * example is two different requests for the same view and sequence number.
 */
function listeningTo(protocol: SimulatedProtocol, contradictions: string[]): SimulatedProtocol {
  const received = new Map<string, string>();
  const listen = (node: NodeId, from: NodeId, message: unknown): void => {
    for (const { slot, what } of protocol.invariants.claims?.(message, node) ?? []) {
      const key = `${from} ${slot}`;
      const claim = what();
      if ((received.get(key) ?? claim) !== claim) contradictions.push(key);
      received.set(key, claim);
    }
  };
  const createChecker = (): InvariantChecker<unknown, unknown> => ({
    invariants: [],
    afterStep: (node, _state, event) => {
      if (event.type === 'deliver') listen(node, event.from, event.message);
      return null;
    },
    afterCrash: () => undefined,
  });
  return { ...protocol, createChecker };
}

describe('unsigned messages from one sender', () => {
  it.each([
    ['raft', 'node1'],
    ['zab', 'node3'],
    ['paxos', 'node1'],
    ['best-effort', 'node1'],
    ['reliable', 'node1'],
    ['gossip', 'node1'],
  ] as const)('never contradict each other in %s unless the sender is Byzantine', (name, byzantineNode) => {
    const protocol = simulatedProtocols[name];
    const contradictions: string[] = [];
    for (const seed of listSeeds([1, 2], 15)) {
      run(listeningTo(protocol, contradictions), seed, 3);
      expect(contradictions, `seed ${seed}`).toEqual([]);
    }
    const isDetected = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10].some((seed) => {
      run(listeningTo(protocol, contradictions), seed, 3, 'equivocating', byzantineNode);
      return contradictions.length > 0;
    });
    expect(isDetected).toBe(true);
  });
});
