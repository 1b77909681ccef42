import { type ProcessEvent, seedRandom } from '@quorate/protocols/core';
import type { RaftMessage } from '@quorate/protocols/raft/messages.js';
import { describe, expect, test } from 'vitest';
import { withPatchedProtocolRole } from '../../testing/runtime/index.js';
import { startSeedCluster } from '../../testing/seed-cluster.js';
import { perfectNetwork } from '../cluster/network.js';
import { sampleFaultBudget } from '../faults/budget.js';
import { faultKinds } from '../faults/fault-kinds.js';
import { runSeedSimulation } from '../seeds/run-seed.js';
import { simulatedProtocols } from '../simulated.js';
import type { SimulatedProtocol } from '../verification.js';
import { LogWorkload } from '../workloads/log-workload.js';
import { StoreClients } from '../workloads/store-clients.js';

const idle = {
  clients: 0,
  readers: 0,
  keys: 1,
  thinkMs: 1,
  readerThinkMs: 1,
  readChance: 0,
  usesHomeNode: false,
};

/** Removes the commit index from a heartbeat, so that only further requests make a follower apply entries. */
function withoutCommitInHeartbeat(event: ProcessEvent<unknown>): ProcessEvent<unknown> {
  if (event.type !== 'deliver') return event;
  const message = event.message as RaftMessage;
  const isHeartbeat = message.type === 'appendEntries' && message.entries.length === 0;
  return isHeartbeat ? { ...event, message: { ...message, leaderCommit: 0 } } : event;
}

describe('the convergence check', () => {
  test('detects followers that apply an entry only when another request arrives', () => {
    const protocol = withPatchedProtocolRole(simulatedProtocols.raft, 'server', (server) => ({
      step: (state, event) => server.step(state, withoutCommitInHeartbeat(event)),
    }));
    const report = runSeedSimulation({ protocol, nodes: 3, seed: 2, steps: 300, faults: new Set() });
    expect(report).toMatchObject({ verdict: 'violated', invariant: 'convergence' });
  });

  test('lets a Raft leader that appends no no-op wait for a request', () => {
    const checkAfterRestart = (protocol: SimulatedProtocol) => {
      const protocolOptions = protocol.parseOptions({ leaderNoOp: 'on-demand' });
      const cluster = startSeedCluster(protocol, 3, { protocolOptions });
      const workload = new LogWorkload(cluster, idle, seedRandom(1));
      cluster.run(1_000);
      new StoreClients(cluster, idle, seedRandom(1)).writeOnce(cluster.node('node1'), () => undefined);
      cluster.run(2_000);
      // The commit index is not stored, so no node remembers that the write was committed.
      for (const node of cluster.nodes) cluster.crash(node, 0);
      for (const node of cluster.nodes) node.start();
      return workload.check(sampleFaultBudget(1, cluster.options.nodes), []);
    };
    const { raft } = simulatedProtocols;
    expect(checkAfterRestart({ ...raft, needsRequestToConverge: () => false }).invariant).toBe('convergence');
    expect(checkAfterRestart(raft)).toMatchObject({ verdict: 'clean', reason: '' });
  });

  test('passes for a PBFT seed in which a replica used to stay behind', () => {
    const faults = new Set(faultKinds);
    const report = runSeedSimulation({
      protocol: simulatedProtocols.pbft,
      nodes: 4,
      seed: 1,
      steps: 3_000,
      faults,
    });
    expect(report).toMatchObject({ verdict: 'clean', reason: '' });
  });

  test('passes if a PBFT primary restarts just as the view timers expire, so that one backup leaves alone', () => {
    const network = { ...perfectNetwork, delayMinMs: 1, delayMaxMs: 40 };
    const cluster = startSeedCluster(simulatedProtocols.pbft, 4, { network });
    const clients = new StoreClients(cluster, idle, seedRandom(1));
    const advance = (ms: number, isDone?: () => boolean): boolean =>
      cluster.run(cluster.scheduler.nowMs + ms, isDone);
    const backup = cluster.node('node4');
    const commitAtBackup = (): void => {
      let isAnswered = false;
      clients.writeOnce(backup, () => {
        isAnswered = true;
      });
      expect(advance(60_000, () => isAnswered)).toBe(true);
    };
    advance(200);
    commitAtBackup();
    for (let round = 0; round < 2; round++) {
      const primary = cluster.node(cluster.leader?.id ?? '');
      cluster.crash(primary, 0);
      clients.writeOnce(backup, () => undefined);
      // The view timeout is 1,000 ms, and the restarted primary needs some of it to commit the request.
      advance(850);
      primary.start();
      advance(50);
      clients.writeOnce(primary, () => undefined);
      advance(3_000);
    }
    commitAtBackup();
    advance(2_000);
    const roles = cluster.nodes.map(({ id }) => cluster.observed(id)?.role);
    expect(roles.filter((role) => role === 'view-change')).toHaveLength(1);
    expect(cluster.findLaggingServer()).toBeNull();
  });
});
