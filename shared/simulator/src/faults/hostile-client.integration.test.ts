import { decodeLogCommand } from '@quorate/protocols/commands';
import { listProtocolNames } from '@quorate/protocols/manifest';
import { expect, test } from 'vitest';
import { withPatchedProtocolRole } from '../../testing/runtime/index.js';
import { startSeedCluster } from '../../testing/seed-cluster.js';
import { runSeedSimulation } from '../seeds/run-seed.js';
import type { SeedCluster } from '../seeds/seed-cluster.js';
import { simulatedProtocols } from '../simulated.js';
import type { SimulatedProtocol } from '../verification.js';
import { HostileClient } from './hostile-client.js';

/** Returns whether a log entry holds something that no correct client submits. */
function isOdd(command: Uint8Array | null): boolean {
  try {
    return command !== null && decodeLogCommand(command) === null;
  } catch {
    return true;
  }
}

/** Runs four nodes under attack from a hostile client for a few seconds. */
function attacked(protocol: SimulatedProtocol, seed: number): SeedCluster {
  const cluster = startSeedCluster(protocol, 4, { seed, expectsHostileFrames: true });
  new HostileClient(cluster, protocol, seed);
  cluster.run(3_000);
  return cluster;
}

test.each(listProtocolNames('log'))(
  '%s: survives a hostile client that gets malformed entries committed',
  (name) => {
    let odd = 0;
    const watched = withPatchedProtocolRole(simulatedProtocols[name], 'server', (server) => ({
      step: (state, event) => {
        const effects = server.step(state, event);
        for (const effect of effects)
          if (effect.type === 'commit') odd += effect.entries.filter(({ command }) => isOdd(command)).length;
        return effects;
      },
    }));
    for (const seed of [1, 2, 3, 4, 5, 6]) expect(attacked(watched, seed).violation).toBeNull();
    expect(odd).toBeGreaterThan(0);
  },
);

test('reports a violation if hostile input crashes a node', () => {
  const fragile = withPatchedProtocolRole(simulatedProtocols.raft, 'server', (server) => ({
    step: (state, event) => {
      const effects = server.step(state, event);
      const ends = effects.some(
        (effect) => effect.type === 'commit' && effect.entries.some(({ command }) => isOdd(command)),
      );
      if (ends) throw new Error('unhandled input');
      return effects;
    },
  }));
  expect([1, 2, 3, 4, 5, 6].map((seed) => attacked(fragile, seed).violation?.invariant)).toContain(
    'node-assertion',
  );
});

test.each(['raft', 'gossip', 'paxos'] as const)(
  '%s: runs the hostile client deterministically for a seed',
  (name) => {
    const hash = (): string => attacked(simulatedProtocols[name], 5).hash.digest();
    expect(hash()).toBe(hash());
  },
);

test('a hostile client that impersonates another client avoids the request ids which that client uses', () => {
  const seed = { protocol: simulatedProtocols.pbft, nodes: 5, seed: 495, steps: 1_500, untilMs: 1_558 };
  const faults = new Set(['loss', 'hostile-clients'] as const);
  expect(runSeedSimulation({ ...seed, faults, actions: new Set(), checkpoints: true }).verdict).toBe('clean');
});
