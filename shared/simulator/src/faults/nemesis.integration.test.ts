import type { ProcessEvent } from '@quorate/protocols/core';
import { encodeOperation } from '@quorate/runtime/store';
import { describe, expect, test } from 'vitest';
import { withPatchedProtocolRole } from '../../testing/runtime/index.js';
import { perfectNetwork } from '../cluster/network.js';
import { createSimulatedNodeIds, SeedCluster, simulatedRunId } from '../seeds/seed-cluster.js';
import { TranscriptLog } from '../seeds/transcript.js';
import { simulatedProtocols } from '../simulated.js';
import type { InjectedFault } from './actions.js';
import { Nemesis } from './nemesis.js';

type Seen = { readonly node: string; readonly atMs: number; readonly event: ProcessEvent<unknown> };

/** Creates three Raft nodes, a record of their servers' events, and a nemesis with the given schedule. */
function cluster(faults: readonly (readonly [atMs: number, fault: InjectedFault])[]) {
  const { raft } = simulatedProtocols;
  const seen: Seen[] = [];
  const transcript = new TranscriptLog();
  let nodeOf = new WeakMap<object, string>();
  const watched = withPatchedProtocolRole(raft, 'server', (server) => ({
    create: (init) => {
      const state = server.create(init) as object;
      nodeOf = nodeOf.set(state, init.self);
      return state;
    },
    step: (state, event) => {
      seen.push({ node: nodeOf.get(state as object) ?? '', atMs: it.scheduler.nowMs, event });
      return server.step(state, event);
    },
  }));
  const it: SeedCluster = new SeedCluster({
    protocol: watched,
    nodes: createSimulatedNodeIds(3),
    voters: createSimulatedNodeIds(3),
    seed: 1,
    network: perfectNetwork,
    diskLatencyMaxMs: 1,
    protocolOptions: raft.parseOptions({}),
    transcript,
  });
  for (const node of it.nodes) node.start();
  const nemesis = new Nemesis(
    it,
    faults.map(([atMs, fault], i) => ({ id: `fault-${i + 1}`, atMs, fault })),
  );
  const run = (untilMs: number): void => void it.run(untilMs);
  const of = (node: string, fromMs: number, untilMs: number): Seen[] =>
    seen.filter((one) => one.node === node && one.atMs >= fromMs && one.atMs < untilMs);
  const types = (node: string, fromMs: number, untilMs: number): string[] =>
    of(node, fromMs, untilMs).map(({ event }) => event.type);
  return { it, nemesis, run, of, types, transcript };
}

const node = 'node2';

describe('Nemesis', () => {
  test('crashes a node and restarts it after its downtime', () => {
    const { it, run, types } = cluster([[1_000, { type: 'crash', node, survivingWrites: 0, downMs: 400 }]]);
    run(1_399);
    expect(it.node(node).up).toBe(false);
    expect(types(node, 1_000, 1_399)).toEqual([]);
    run(3_000);
    expect(it.node(node).up).toBe(true);
    expect(types(node, 1_399, 1_500)[0]).toBe('start');
  });

  test('isolates the leader for the given time, during which another is elected', () => {
    const { it, run } = cluster([[2_000, { type: 'cut-leader', forMs: 1_500 }]]);
    run(1_999);
    const { leader } = it;
    run(2_001);
    const others = it.nodes.filter((each) => each !== leader);
    for (const { id } of others) {
      expect(it.network.isCut(leader?.id ?? '', id)).toBe(true);
      expect(it.network.isCut(id, leader?.id ?? '')).toBe(true);
    }
    run(3_499);
    expect(others).toContain(it.leader);
    run(3_501);
    for (const { id } of others) expect(it.network.isCut(leader?.id ?? '', id)).toBe(false);
  });

  test('skips a fault that isolates the leader if there is no leader', () => {
    const { it, run } = cluster([[1, { type: 'cut-leader', forMs: 1_000 }]]);
    run(2);
    for (const { id: from } of it.nodes)
      for (const { id: to } of it.nodes) expect(it.network.isCut(from, to)).toBe(false);
  });

  test('transfers leadership and isolates the old leader as soon as the successor starts a term', () => {
    const { it, run } = cluster([[2_000, { type: 'transfer-leadership', to: 'node1', forMs: 1_000 }]]);
    run(1_999);
    const { leader } = it;
    run(2_100);
    const successor = it.leader;
    expect(successor?.id).toBe(leader?.id === 'node1' ? 'node2' : 'node1');
    // The old leader does not know about the new term yet.
    expect(it.leaders).toEqual([leader, successor]);
    run(4_000);
    expect(it.leaders).toEqual([successor]);
  });

  test('makes a disk write fail, which crashes the node, and restarts the node later', () => {
    const { it, run, types, transcript } = cluster([
      [500, { type: 'fail-write', node, survivingWrites: 0, downMs: 400 }],
    ]);
    run(600);
    const command = encodeOperation({ op: 'put', path: '/a', value: 1 });
    it.node('node1').request('propose', command, simulatedRunId, () => undefined);
    run(5_000);
    expect(it.violation).toBeNull();
    expect(types(node, 500, 5_000).filter((type) => type === 'start')).toHaveLength(1);
    expect(transcript.lines().some((line) => line.includes('its disk could not write'))).toBe(true);
  });

  test('never restarts a node whose disk is lost', () => {
    const { it, nemesis, run, types } = cluster([
      [1_000, { type: 'lose-disk', node }],
      [1_200, { type: 'crash', node, survivingWrites: 0, downMs: 10 }],
    ]);
    run(2_000);
    nemesis.stop();
    run(9_000);
    expect(it.node(node)).toMatchObject({ up: false, gone: true });
    expect(types(node, 1_000, 9_000)).toEqual([]);
    expect(it.remaining.map(({ id }) => id)).toEqual(['node1', 'node3']);
  });

  test('leaves a node down permanently', () => {
    const { it, nemesis, run } = cluster([[1_000, { type: 'leave-down', node }]]);
    run(2_000);
    nemesis.stop();
    run(9_000);
    expect(it.node(node)).toMatchObject({ up: false, gone: true });
  });

  test('freezes a node, which then sees its clock jump before it handles any other event', () => {
    const { run, of, types } = cluster([[2_000, { type: 'freeze', node, forMs: 3_000 }]]);
    run(6_000);
    expect(types(node, 2_000, 5_000)).toEqual([]);
    const [first, ...later] = of(node, 5_000, 5_000.001);
    expect(first?.event).toMatchObject({ type: 'clockJumped' });
    expect(later.length).toBeGreaterThan(10);
  });

  test('throttles a node so that its events arrive in bursts', () => {
    const { run, of } = cluster([[2_000, { type: 'throttle', node, everyMs: 250, forMs: 2_000 }]]);
    run(4_000);
    const moments = new Set(of(node, 2_000, 4_000).map(({ atMs }) => atMs));
    expect([...moments].every((atMs) => atMs % 250 === 0)).toBe(true);
    expect(moments.size).toBeGreaterThan(3);
  });

  test('pauses a node and stops its clock', () => {
    const { run, of } = cluster([[2_000, { type: 'pause', node, forMs: 3_000 }]]);
    run(6_000);
    const before = of(node, 0, 2_000).at(-1)?.event.now ?? Number.NaN;
    const after = of(node, 5_000, 6_000)[0]?.event.now ?? Number.NaN;
    expect(after - before).toBeLessThan(100);
  });

  test('makes a clock drift and then restores its rate', () => {
    const fault: InjectedFault = { type: 'drift-clock', node, rate: 2, offsetMs: 0, forMs: 1_000 };
    const { it, run } = cluster([[1_000, fault]]);
    const ahead = (): number => (it.node(node).clock?.nowMs() ?? 0) - it.scheduler.nowMs;
    run(2_500);
    expect(ahead()).toBeCloseTo(1_000, 3);
    run(4_000);
    expect(ahead()).toBeCloseTo(1_000, 3);
  });

  test('offsets the clock of a node that restarts during a clock drift fault', () => {
    const { it, run } = cluster([
      [1_000, { type: 'drift-clock', node, rate: 1, offsetMs: 7_000, forMs: 5_000 }],
      [1_500, { type: 'crash', node, survivingWrites: 0, downMs: 10 }],
    ]);
    run(2_000);
    expect((it.node(node).clock?.nowMs() ?? 0) - it.scheduler.nowMs).toBeGreaterThan(5_000);
  });

  test('moves a clock forward so that its timers fire', () => {
    const { run, types } = cluster([[2_000, { type: 'jump-clock', node, byMs: 10_000 }]]);
    run(2_010);
    expect(types(node, 2_000, 2_001)).toContain('timeout');
  });

  test("puts the leader's machine to sleep, after which the leader sees its clock jump before any message", () => {
    const { it, run, of, types } = cluster([
      [2_000, { type: 'sleep', node: null, forMs: 3_000, offlineMs: 200 }],
    ]);
    run(1_999);
    const sleeper = it.leader?.id ?? '';
    run(6_000);
    expect(types(sleeper, 2_000, 5_000)).toEqual([]);
    const first = of(sleeper, 5_000, 5_001)[0]?.event;
    expect(first?.type === 'clockJumped' && first.byMs).toBeGreaterThanOrEqual(3_000);
    expect(types(sleeper, 5_000, 5_200)).not.toContain('deliver');
    expect(types(sleeper, 5_200, 6_000)).toContain('deliver');
  });

  test('stalls a disk so that no write completes', () => {
    const { run, types } = cluster([[1, { type: 'stall-disk', node, forMs: 2_000 }]]);
    run(5_000);
    expect(types(node, 2, 2_001)).not.toContain('persisted');
    expect(types(node, 2_001, 5_000)).toContain('persisted');
  });

  test('buffers the messages on a link and then delivers them all at once', () => {
    const { run, of } = cluster(
      ['node1', 'node3'].map((from) => [1_000, { type: 'clog', from, to: node, forMs: 1_000 }]),
    );
    run(3_000);
    const delivered = (fromMs: number, untilMs: number): Seen[] =>
      of(node, fromMs, untilMs).filter(({ event }) => event.type === 'deliver');
    expect(delivered(1_000, 2_000)).toEqual([]);
    expect(delivered(2_000, 2_000.001).length).toBeGreaterThan(10);
  });

  test('cuts links for the given time, and heals all links when the nemesis is stopped', () => {
    const links = [
      ['node1', node],
      [node, 'node1'],
    ] as const;
    const { it, nemesis, run } = cluster([
      [1_000, { type: 'cut', shape: 'single-links', links, forMs: 500 }],
      [2_000, { type: 'cut', shape: 'single-links', links, forMs: 9_000 }],
      [2_000, { type: 'freeze', node: 'node3', forMs: 9_000 }],
    ]);
    const isCut = (): boolean => it.network.isCut('node1', node);
    run(1_200);
    expect(isCut()).toBe(true);
    run(1_600);
    expect(isCut()).toBe(false);
    run(2_500);
    expect(isCut()).toBe(true);
    nemesis.stop();
    expect(isCut()).toBe(false);
    expect(nemesis.done.map(({ id }) => id)).toEqual(['fault-1', 'fault-2', 'fault-3']);
  });

  test('injects no more faults after it is stopped', () => {
    const { it, nemesis, run } = cluster([[2_000, { type: 'leave-down', node }]]);
    run(1_000);
    nemesis.stop();
    run(5_000);
    expect(it.node(node).up).toBe(true);
    expect(nemesis.done).toEqual([]);
  });
});
