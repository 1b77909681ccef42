import { type NodeId, seedRandom } from '@quorate/protocols/core';
import { listProtocolNames } from '@quorate/protocols/manifest';
import { encodeOperation } from '@quorate/runtime/store';
import { describe, expect, test, vi } from 'vitest';
import { encodeTestMessageFrame, toyProtocol, withPatchedProtocolRole } from '../../testing/runtime/index.js';
import { startSeedCluster } from '../../testing/seed-cluster.js';
import { perfectNetwork } from '../cluster/network.js';
import { Nemesis } from '../faults/nemesis.js';
import { createSimulatedNodeIds, SeedCluster, simulatedRunId } from '../seeds/seed-cluster.js';
import { simulatedProtocols } from '../simulated.js';
import { type SimulatedProtocol, withoutVerification } from '../verification.js';
import { BroadcastOrProposeWorkload } from '../workloads/broadcast-or-propose-workload.js';
import { LogWorkload } from '../workloads/log-workload.js';
import type { Workload } from '../workloads/workload-types.js';
import { StablePeriod } from './stable-period.js';

const idle = {
  clients: 0,
  readers: 0,
  keys: 1,
  thinkMs: 1,
  readerThinkMs: 1,
  readChance: 0,
  usesHomeNode: false,
};
const seeds = Array.from({ length: 12 }, (_, i) => i + 1);

/** A workload that submits nothing. */
const noOpWorkload: Workload = {
  operations: 0,
  acknowledged: 0,
  probe: (_node, _isWanted, answered) => answered(),
  stop: () => undefined,
  check: () => ({ verdict: 'clean', invariant: null, reason: '' }),
};

/** Starts five nodes, crashes some, and begins a stable period if one is possible. */
function begin(
  protocol: SimulatedProtocol,
  seed: number,
  down: readonly NodeId[] = [],
  isLast = false,
  createWorkload = (cluster: SeedCluster): Workload => new LogWorkload(cluster, idle, seedRandom(seed)),
) {
  const nodes = createSimulatedNodeIds(5);
  // Without these options, Raft does not tolerate partial connectivity.
  const protocolOptions = protocol.parseOptions(
    protocol.name === 'raft' ? { preVote: true, checkQuorum: true } : {},
  );
  const diskLatencyMaxMs = 1;
  const common = { protocol, protocolOptions, voters: nodes, diskLatencyMaxMs };
  const cluster = new SeedCluster({ ...common, nodes, seed, network: perfectNetwork, transcript: null });
  for (const node of cluster.nodes) node.start();
  const workload = createWorkload(cluster);
  for (const id of down) cluster.crash(cluster.node(id), 0);
  let isOver = false;
  const ended = (): void => {
    isOver = true;
  };
  const stablePeriod = StablePeriod.begin({ ...common, cluster, workload, seed, isLast, ended });
  const run = (): boolean => cluster.run(400_000, () => isOver);
  const cuts = nodes.flatMap((from) =>
    nodes.filter((to) => cluster.network.isCut(from, to)).map((to) => [from, to] as const),
  );
  return { cluster, stablePeriod, run, cuts, isOver: () => isOver };
}

describe('a stable period, in which a quorum runs without faults to check liveness', () => {
  test('keeps a quorum fully connected and cuts other links in one or both directions', () => {
    let oneWay = 0;
    for (const seed of seeds) {
      const { cluster, cuts } = begin(simulatedProtocols.raft, seed, ['node1', 'node2']);
      const isWhole = (group: readonly NodeId[]): boolean =>
        group.every((a) => cluster.node(a).up && group.every((b) => cluster.network.isConnected(a, b)));
      const trios = createSimulatedNodeIds(5).flatMap((a) =>
        createSimulatedNodeIds(5).flatMap((b) =>
          createSimulatedNodeIds(5).map((c) => [...new Set([a, b, c])]),
        ),
      );
      expect(trios.some((trio) => trio.length === 3 && isWhole(trio))).toBe(true);
      oneWay += cuts.filter(([from, to]) => !cluster.network.isCut(to, from)).length;
    }
    expect(oneWay).toBeGreaterThan(0);
  });

  test.each(listProtocolNames('log'))(
    '%s: ends once every node of the quorum has answered its test requests',
    (name) => {
      const { cluster, run } = begin(simulatedProtocols[name], 3, ['node4'], true);
      expect(run()).toBe(true);
      expect(cluster.violation).toBeNull();
      for (const from of createSimulatedNodeIds(5))
        for (const to of createSimulatedNodeIds(5)) expect(cluster.network.isCut(from, to)).toBe(false);
    },
  );

  test('reports a progress violation if the quorum never answers', () => {
    const mute = withPatchedProtocolRole(simulatedProtocols.raft, 'server', (server) => ({
      step: (state, event) => server.step(state, event).filter(({ type }) => type !== 'commit'),
    }));
    const { cluster, run, isOver } = begin(mute, 1);
    expect(run()).toBe(false);
    expect(cluster.violation?.invariant).toBe('progress');
    // The period must still end, because a run with too many Byzantine nodes continues.
    expect(isOver()).toBe(true);
  });

  test.each([
    ['waits while a new leader copies its log at one entry per round trip', 0, undefined],
    ['reports a progress violation if the copying stops', 1, 'progress'],
  ])('%s', (_name, lossChance, invariant) => {
    const protocol = simulatedProtocols.zab;
    const protocolOptions = protocol.parseOptions({
      tickMs: 250,
      syncLimit: 20,
      transactionsPerMessageMax: 1,
      inflightMessagesMax: 1,
    });
    const cluster = startSeedCluster(protocol, 3, { protocolOptions });
    cluster.crash(cluster.node('node1'), 0);
    const write = encodeOperation({ op: 'put', path: '/a', value: 0 });
    for (let i = 0; i < 40; i++)
      cluster.node('node2').request('propose', write, simulatedRunId, () => undefined);
    cluster.run(3_000);
    cluster.remove(cluster.node('node3'), false);
    let isOver = false;
    StablePeriod.begin({
      cluster,
      protocol,
      protocolOptions,
      workload: new LogWorkload(cluster, idle, seedRandom(1)),
      voters: createSimulatedNodeIds(3),
      diskLatencyMaxMs: 1,
      seed: 1,
      isLast: false,
      ended: () => {
        isOver = true;
      },
    });
    const slow = { ...cluster.network.conditions, delayMinMs: 500, delayMaxMs: 500 };
    cluster.network.conditions = slow;
    cluster.run(20_000);
    cluster.network.conditions = { ...slow, lossChance };
    cluster.run(150_000, () => isOver);
    expect(isOver).toBe(true);
    expect(cluster.violation?.invariant).toBe(invariant);
  });

  test.each([
    [0, 1],
    [1_500, 11.5],
  ])('keeps timeouts that were tuned to %i ms, and multiplies its deadline by %d', (minTimeoutMs, factor) => {
    const protocol = simulatedProtocols.raft;
    const protocolOptions = protocol.parseOptions({});
    const cluster = startSeedCluster(protocol, 3, { protocolOptions });
    const setters = cluster.nodes.map((node) => vi.spyOn(node, 'setMinTimeout'));
    const workload = { ...noOpWorkload, probe: () => undefined };
    const voters = createSimulatedNodeIds(3);
    const common = {
      cluster,
      protocol,
      protocolOptions,
      workload,
      voters,
      diskLatencyMaxMs: 1,
      isLast: false,
    };
    const fault = { type: 'tune-timeouts', at: 'followers', minTimeoutMs, cutLeaderMs: 0 } as const;
    const nemesis = new Nemesis(
      cluster,
      [{ id: 'tune', atMs: 2_000, fault }],
      (seed, maxTunedTimeoutMs, ended) => StablePeriod.begin({ ...common, seed, maxTunedTimeoutMs, ended }),
    );
    cluster.run(3_000);
    const begunMs = cluster.scheduler.nowMs;
    nemesis.startStablePeriod(1);
    const timeouts = setters.map(({ mock }) => mock.lastCall?.[0] ?? 0);
    expect(Math.min(...timeouts)).toBeGreaterThanOrEqual(minTimeoutMs / 1.15);
    expect(Math.max(...timeouts)).toBeLessThanOrEqual(minTimeoutMs * 1.15);
    expect(new Set(timeouts).size).toBe(minTimeoutMs === 0 ? 1 : 3);
    cluster.run(400_000);
    expect(cluster.violation?.invariant).toBe('progress');
    expect((cluster.scheduler.nowMs - begunMs) / 30_000).toBeCloseTo(factor, 1);
  });

  test('reports a validity violation if a node accepts broadcasts but never sends them', () => {
    const selfish = withPatchedProtocolRole(simulatedProtocols['best-effort'], 'server', (server) => ({
      step: (state, event) => server.step(state, event).filter(({ type }) => type !== 'send'),
    }));
    const payloads = (cluster: SeedCluster): Workload =>
      new BroadcastOrProposeWorkload(cluster, idle, seedRandom(1), { kind: 'broadcast', fromMs: 0 });
    const { cluster, run } = begin(selfish, 1, [], true, payloads);
    expect(run()).toBe(false);
    expect(cluster.violation?.invariant).toBe('validity');
  });

  test('reports a violation if idle nodes exchange messages endlessly', () => {
    const { cluster, run } = begin(withoutVerification(toyProtocol), 1, [], true, () => noOpWorkload);
    const echo = encodeTestMessageFrame({ type: 'echo', left: 1e6 }, 'server', simulatedRunId);
    for (const atMs of [50, 51, 52])
      cluster.scheduler.schedule(atMs, () => cluster.node('node1').receive('node2', echo));
    expect(run()).toBe(false);
    expect(cluster.violation?.invariant).toBe('quiescence');
  });

  test('does not start if too few nodes remain', () => {
    const protocol = simulatedProtocols.raft;
    const { cluster } = begin(protocol, 1);
    for (const id of ['node1', 'node2', 'node3']) cluster.remove(cluster.node(id), false);
    const rest = {
      protocolOptions: protocol.parseOptions({}),
      voters: createSimulatedNodeIds(5),
      diskLatencyMaxMs: 1,
    };
    const workload = new LogWorkload(cluster, idle, seedRandom(1));
    expect(
      StablePeriod.begin({
        ...rest,
        protocol,
        cluster,
        workload,
        seed: 1,
        isLast: false,
        ended: () => undefined,
      }),
    ).toBeNull();
  });
});
