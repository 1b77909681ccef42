import { type Command, decodeResult, type Json } from '@quorate/protocols/commands';
import { assert, serverInstanceName } from '@quorate/protocols/core';
import { Runtime } from '@quorate/runtime';
import { parseFault } from '@quorate/runtime/faults';
import { encodeOperation } from '@quorate/runtime/store';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { startSeedCluster } from '../../testing/seed-cluster.js';
import { Checkpoint } from '../checkpoint.js';
import type { VirtualNode } from '../cluster/node.js';
import { type SeedCluster, simulatedRunId } from '../seeds/seed-cluster.js';
import { simulatedProtocols } from '../simulated.js';
import { PlaybackFaultInjector } from './playback-fault-injector.js';

const { 'multi-paxos': multiPaxos } = simulatedProtocols;

const slow = 1 / 20;
const path = '/x';

type Request = { value: Json | undefined; isDone: boolean };

/**
 * A test cluster of three servers with leases and one non-voting client. The leader holds a lease, and the
 * stored value is "old".
 */
class Cluster {
  readonly world: SeedCluster;
  readonly leader: VirtualNode;
  readonly followers: readonly [VirtualNode, VirtualNode];
  readonly client: VirtualNode;

  constructor(speed = 1) {
    this.world = startSeedCluster(multiPaxos, 3, {
      protocolOptions: multiPaxos.parseOptions({ leaseReads: true }),
    });
    this.client = this.world.addGuest('client', (to, frame) => this.world.network.send('client', to, frame));
    this.run(2_000);
    const { leader } = this.world;
    const [first, second] = this.world.nodes.filter((node) => node !== leader);
    assert(leader !== null && first !== undefined && second !== undefined, 'a leader was elected');
    this.leader = leader;
    this.followers = [first, second];
    for (const node of [first, leader, this.client]) this.write(node, 'old');
    this.setSpeed(this.world.nodes, speed);
    this.run(500 / speed);
  }

  /** Advances the simulation by `ms`, and fails on any violated invariant. */
  run(ms: number, isDone?: () => boolean): void {
    const { scheduler } = this.world;
    scheduler.schedule(ms, () => undefined);
    this.world.run(scheduler.nowMs + ms, isDone);
    expect(this.world.violation).toBeNull();
  }

  setSpeed(nodes: readonly VirtualNode[], speed: number, isPaused = false): void {
    for (const node of nodes) node.setSpeed(speed, isPaused);
  }

  setMinTimeout(nodes: readonly VirtualNode[], realMs: number): void {
    for (const node of nodes) node.setMinTimeout(realMs);
  }

  isolateLeader(): void {
    for (const { id } of this.followers) {
      this.world.network.cut(id, this.leader.id);
      this.world.network.cut(this.leader.id, id);
    }
  }

  submit(node: VirtualNode, command: Command): Request {
    const request: Request = { value: undefined, isDone: false };
    node.request(
      command.op === 'get' ? 'read' : 'propose',
      encodeOperation(command),
      simulatedRunId,
      (answer) => {
        const result = answer.ok ? decodeResult(answer.result) : null;
        request.isDone = answer.ok;
        if (result?.ok && result.op === 'get') request.value = result.value;
      },
    );
    return request;
  }

  /**
   * Writes `value` through `node` and waits for the answer. Returns the simulated time that this took, in ms.
   */
  write(node: VirtualNode, value: string): number {
    const startMs = this.world.scheduler.nowMs;
    const request = this.submit(node, { op: 'put', path, value });
    this.run(60_000, () => request.isDone);
    expect(request.isDone).toBe(true);
    return this.world.scheduler.nowMs - startMs;
  }

  /**
   * Reads the value at the original leader without delivering any messages. Returns undefined if the leader
   * cannot answer from its lease alone.
   */
  readLocally(): Json | undefined {
    const request = this.submit(this.leader, { op: 'get', path });
    this.run(0);
    return request.value;
  }

  /** Partitions the leader, overwrites the value through a follower, and then reads at the old leader. */
  readAfterFailover(): Json | undefined {
    this.isolateLeader();
    this.write(this.followers[0], 'new');
    return this.readLocally();
  }
}

describe('Multi-Paxos with leases', () => {
  describe('serves no stale read when', () => {
    test("the leader misses a command to speed up the cluster's clocks", () => {
      const cluster = new Cluster(slow);
      cluster.setSpeed(cluster.followers, 1);
      expect(cluster.readAfterFailover()).toBeUndefined();
    });

    test("the leader misses a command to speed up the cluster's clocks and keeps renewing its lease", () => {
      const cluster = new Cluster(slow);
      cluster.setSpeed(cluster.followers, 1);
      cluster.run(10_000);
      expect(cluster.readLocally()).toBe('old');
      expect(cluster.readAfterFailover()).toBeUndefined();
    });

    test('only the leader lengthens its timeouts while it holds a lease', () => {
      const cluster = new Cluster();
      cluster.setMinTimeout([cluster.leader], 3_000);
      expect(cluster.readAfterFailover()).toBeUndefined();
    });

    test('the leader’s clock drifts while its timeouts are lengthened', () => {
      const cluster = new Cluster();
      const { leader, world } = cluster;
      cluster.setMinTimeout([leader], 300);
      leader.driftClock(0.96, 0, world.scheduler.nowMs + 20);
      cluster.run(10);
      expect(leader.clock?.speed).toBe(0.48);
      cluster.setMinTimeout([leader], 600);
      cluster.run(5);
      expect(leader.clock?.speed).toBe(0.24);
      cluster.run(10);
      expect(leader.clock?.speed).toBe(0.25);
      expect(cluster.readAfterFailover()).toBeUndefined();
    });

    test('only the followers shorten their timeouts', () => {
      const cluster = new Cluster();
      cluster.setMinTimeout(cluster.world.nodes, 3_000);
      cluster.run(5_000);
      expect(cluster.readLocally()).toBe('old');
      cluster.setMinTimeout(cluster.followers, 0);
      expect(cluster.readAfterFailover()).toBeUndefined();
    });

    test('the leader misses several changes of clock speed in a row', () => {
      const cluster = new Cluster(slow);
      cluster.isolateLeader();
      for (const speed of [1 / 2, 1 / 1000, 1 / 5, 1]) {
        cluster.setSpeed(cluster.followers, speed);
        cluster.run(10);
      }
      expect(cluster.readAfterFailover()).toBeUndefined();
    });

    test("the followers miss a command to slow down the cluster's clocks", () => {
      const cluster = new Cluster();
      cluster.setSpeed([cluster.leader], slow);
      cluster.run(5_000);
      expect(cluster.readAfterFailover()).toBeUndefined();
    });

    test('the followers restart at a higher clock speed while the lease that they granted is still valid', () => {
      const cluster = new Cluster(slow);
      cluster.isolateLeader();
      for (const node of cluster.followers) cluster.world.crash(node, 0);
      cluster.setSpeed(cluster.followers, 1);
      for (const node of cluster.followers) node.start();
      expect(cluster.readAfterFailover()).toBeUndefined();
    });

    test('only the leader is paused, and a user delivers a read request to it by hand', () => {
      const cluster = new Cluster();
      cluster.setSpeed([cluster.leader], 1, true);
      cluster.isolateLeader();
      cluster.write(cluster.followers[0], 'new');
      const request = cluster.submit(cluster.client, { op: 'get', path });
      cluster.run(20);
      const { runtime } = cluster.leader;
      const waiting = runtime?.run(simulatedRunId)?.waitingMessages() ?? [];
      expect(waiting.map((message) => runtime?.step(simulatedRunId, { kind: 'deliver', message }))).toContain(
        null,
      );
      cluster.run(20);
      expect(request.value).toBeUndefined();
    });

    test.each([1, 0.95, 2])(
      'the leader resumes later than its followers and its clock runs at rate %d',
      (rate) => {
        const cluster = new Cluster();
        const fault = parseFault({ kind: 'clock', node: cluster.leader.id, rate });
        cluster.leader.runtime?.setFaults(simulatedRunId, [{ id: 'f', fault }]);
        cluster.setSpeed([cluster.leader], 1, true);
        cluster.isolateLeader();
        cluster.write(cluster.followers[0], 'new');
        cluster.setSpeed([cluster.leader], 1);
        expect(cluster.readLocally()).toBeUndefined();
      },
    );

    test('a user fires the election timers of paused followers by hand', () => {
      const cluster = new Cluster(slow);
      cluster.isolateLeader();
      cluster.setSpeed(cluster.followers, 1, true);
      const step = { kind: 'fire', instance: serverInstanceName, timer: 'election' } as const;
      for (const { runtime } of cluster.followers) expect(runtime?.step(simulatedRunId, step)).toBeNull();
      cluster.setSpeed(cluster.followers, 1);
      expect(cluster.readAfterFailover()).toBeUndefined();
    });
  });

  test.each([1, slow, 1 / 1000])(
    "serves reads from the leader's lease, without messages, at clock speed %d",
    (speed) => {
      expect(new Cluster(speed).readLocally()).toBe('old');
    },
  );

  test('recovers from a crash of all nodes within the usual time after their clocks were sped up', () => {
    const cluster = new Cluster(1 / 1000);
    cluster.setSpeed(cluster.world.nodes, 1);
    expect(cluster.write(cluster.followers[0], 'newer')).toBeLessThan(100);
    cluster.run(100);
    for (const node of cluster.world.nodes) cluster.world.crash(node, 0);
    for (const node of [cluster.leader, cluster.followers[0]]) node.start();
    expect(cluster.write(cluster.followers[0], 'new')).toBeLessThan(2_000);
  });

  test("does not restart the wait for an old leader's lease to expire each time the cluster is paused", () => {
    const cluster = new Cluster(slow);
    cluster.isolateLeader();
    for (let i = 0; i < 30; i++) {
      cluster.setSpeed(cluster.followers, 1, true);
      cluster.setSpeed(cluster.followers, 1);
      cluster.run(100);
    }
    expect(cluster.write(cluster.followers[0], 'new')).toBeLessThan(2_000);
  });
});

describe('speed, pause and stop commands injected as faults', () => {
  const stateOf = ({ runtime }: VirtualNode): string =>
    runtime === null ? 'stop' : runtime.paused ? 'pause' : runtime.speed < 1 ? 'speed' : 'normal';

  test.each(['speed', 'pause', 'stop'] as const)(
    'a `%s` command at first reaches only some nodes, and the others catch up later',
    (command) => {
      const cluster = new Cluster();
      const { world } = cluster;
      const later = (afterMs: number, callback: () => void): void =>
        void world.scheduler.schedule(afterMs, callback);
      const controls = new PlaybackFaultInjector({ cluster: world, later, isolate: () => undefined });
      const seen = new Set<string>();
      for (let seed = 1; seed <= 5; seed++) {
        controls.operate({ type: 'control', command, speed: slow, forMs: 200, seed });
        cluster.run(100);
        seen.add([...new Set(world.nodes.map(stateOf))].sort().join());
        cluster.run(4_500);
        expect(world.nodes.map(stateOf)).toEqual(['normal', 'normal', 'normal']);
      }
      expect(seen).toContain(`normal,${command}`);
    },
  );

  test('a checkpoint restores the manual steps that a freeze has delayed until after the next command', () => {
    const cluster = new Cluster();
    const { world } = cluster;
    const controls = new PlaybackFaultInjector({
      cluster: world,
      later: (afterMs, callback) => void world.scheduler.schedule(afterMs, callback),
      isolate: () => undefined,
    });
    for (const { machine } of world.nodes) machine.freeze(world.scheduler.nowMs + 6_100);
    controls.operate({ type: 'control', command: 'pause', speed: 1, forMs: 1_900, seed: 1 });
    cluster.run(6_000);
    controls.operate({ type: 'control', command: 'speed', speed: slow, forMs: 1_000, seed: 2 });
    const checkpoint = new Checkpoint([world, controls]);
    const step = vi.spyOn(Runtime.prototype, 'step');
    onTestFinished(() => step.mockRestore());
    cluster.run(200);
    const expected = [...step.mock.calls];
    expect(expected).not.toEqual([]);

    step.mockClear();
    checkpoint.restore();
    cluster.run(200);
    expect(step.mock.calls).toEqual(expected);
  });
});
