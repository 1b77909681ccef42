import type { TraceEvent } from '@quorate/runtime/trace';
import { describe, expect, test } from 'vitest';
import { createSimulatedRoom } from '../../testing/simulated-room/simulated-room.js';
import type { ClientApi } from '../api/types.js';
import { RoomSignals } from '../room/index.js';
import {
  type Cluster,
  type ClusterControl,
  type ClusterRewind,
  canControl,
  requireControl,
} from './cluster.js';
import { LiveCluster } from './live-cluster.js';
import { RecordedCluster } from './recorded-cluster.js';
import { runSimulationFromSeed } from './recordings/simulated-run.js';
import { BranchingSimulation } from './simulated/branching-simulation.js';

/* The contract of `Cluster`. Each implementation runs the tests of every capability that it has. */

/** A three-node Raft cluster that has elected a leader, and a way to let time pass for it. */
type Fixture = {
  /** The displayed cluster. It changes when another branch is shown. */
  readonly cluster: Cluster;
  advance(ms: number): Promise<unknown>;
};

type Implementation = {
  readonly name: string;
  readonly capabilities: readonly ('control' | 'rewind')[];
  open(): Promise<Fixture>;
};

const implementations: readonly Implementation[] = [
  {
    name: 'LiveCluster',
    capabilities: ['control'],
    open: () => {
      const sim = createSimulatedRoom(3, 1);
      const room = new RoomSignals(sim.host.quorate);
      room.setTraceScope('run');
      room.follow(sim.host.room);
      return startRaft({ cluster: new LiveCluster(room), advance: async (ms) => sim.advance(ms) });
    },
  },
  {
    name: 'SimulatedCluster',
    capabilities: ['control', 'rewind'],
    open: () => {
      const simulation = new BranchingSimulation({ names: ['Ada', 'Minji', 'Jun'], onShow: () => undefined });
      return startRaft({
        get cluster() {
          return simulation.cluster;
        },
        advance: async (ms) => simulation.advance(ms),
      });
    },
  },
  {
    name: 'RecordedCluster',
    capabilities: [],
    open: async () => ({
      cluster: new RecordedCluster(
        runSimulationFromSeed(new URLSearchParams('protocol=raft&nodes=3&seed=1&steps=300&faults=')).recorded,
      ),
      advance: async () => undefined,
    }),
  },
];

const stepMs = 50;
const timeoutMs = 10_000;
const put = { op: 'put', path: '/lunch', value: 'pizza' } as const;

async function advanceUntil(fixture: Fixture, condition: () => boolean): Promise<void> {
  for (let ms = 0; !condition(); ms += stepMs) {
    if (ms > timeoutMs) throw new Error(`timed out waiting until ${condition}`);
    await fixture.advance(stepMs);
  }
}

/** Lets time pass until the promise settles, and returns its result. */
async function waitFor<Result>(fixture: Fixture, promise: Promise<Result>): Promise<Result> {
  let isSettled = false;
  const settle = (): void => {
    isSettled = true;
  };
  promise.then(settle, settle);
  await advanceUntil(fixture, () => isSettled);
  return promise;
}

async function startRaft(fixture: Fixture): Promise<Fixture> {
  const { cluster } = fixture;
  await waitFor(fixture, requireControl(cluster).start({ protocol: 'raft' }));
  await advanceUntil(fixture, () => cluster.status.value.leader !== null);
  await fixture.advance(1_000);
  return fixture;
}

/** Replaces the Raft run with a run of another protocol. */
async function switchProtocol(fixture: Fixture, protocol: string): Promise<ClusterControl> {
  const control = requireControl(fixture.cluster);
  await waitFor(fixture, control.stop());
  await waitFor(fixture, control.start({ protocol }));
  await fixture.advance(1_000);
  return control;
}

function requireOwnClient(cluster: Cluster): ClientApi {
  const self = cluster.nodes.value.find((node) => node.self)?.id ?? expect.fail('no node is the user’s');
  return requireControl(cluster).clientOf(self) ?? expect.fail('the user’s node has no client');
}

/** Returns a voter that neither leads nor is the user's own node. */
function findOtherFollower({ status, nodes }: Cluster): string {
  const follower = nodes.value.find(({ id, self }) => !self && id !== status.value.leader);
  return follower?.id ?? expect.fail('there is no other follower');
}

function getNodeState({ nodes }: Cluster, node: string) {
  return nodes.value.find(({ id }) => id === node)?.nodeState;
}

function requireRewind({ rewind }: Cluster): ClusterRewind {
  return rewind ?? expect.fail('the cluster cannot be rewound');
}

describe.each(implementations)('observing a $name', ({ open, capabilities }) => {
  test('has exactly its declared capabilities', async () => {
    const { cluster } = await open();
    expect((['control', 'rewind'] as const).filter((name) => cluster[name] !== null)).toEqual(capabilities);
    expect(canControl(cluster)).toBe(capabilities.includes('control'));
  });

  test('lists every voter as a named node, and reports the leader and each node’s state', async () => {
    const { cluster } = await open();
    const { protocol, run, voters, leader, nodes } = cluster.status.value;
    expect(protocol).toBe('raft');
    expect(cluster.readStatus()).toMatchObject({ run, voters, leader });
    expect(cluster.nodes.value.map(({ id }) => id).sort()).toEqual([...voters].sort());
    expect(new Set(cluster.nodes.value.map(({ name }) => name)).size).toBe(3);
    expect(voters.filter((id) => nodes[id]?.observation.role === 'leader')).toEqual([leader]);
  });

  test('returns the trace of every node, and only newer events after a cursor', async () => {
    const { cluster } = await open();
    const { voters, traceCursor } = cluster.readStatus();
    expect(new Set(cluster.trace().map(({ node }) => node))).toEqual(new Set(voters));
    expect(cluster.trace(traceCursor)).toEqual([]);
    expect(cluster.trace(traceCursor - 2)).toEqual(cluster.trace().slice(-2));
  });

  test('emits each new trace event once, until the listener unsubscribes', async () => {
    const fixture = await open();
    const { cluster } = fixture;
    const idsOf = (events: readonly TraceEvent[]) => events.map(({ node, seq }) => `${node} ${seq}`);
    const emitted: string[] = [];
    const unsubscribe = cluster.onTrace((events) => emitted.push(...idsOf(events)));
    const [history, { traceCursor }] = [emitted.length, cluster.readStatus()];
    await fixture.advance(500);
    unsubscribe();
    const expected = idsOf(cluster.trace(traceCursor));
    await fixture.advance(500);
    expect(emitted.slice(history)).toEqual(expected);
  });

  test('reports no violations, faults, Byzantine nodes or evidence in a healthy run', async () => {
    const { cluster } = await open();
    const safety = cluster.safety();
    expect(safety?.run).toBe(cluster.status.value.run);
    expect(safety?.invariants.map(({ verdict }) => verdict)).toContain('holds');
    expect(safety?.invariants.map(({ verdict }) => verdict)).not.toContain('violated');
    expect([cluster.faults.value, cluster.byzantineNodes.value, cluster.evidence.value]).toEqual([
      [],
      [],
      [],
    ]);
  });
});

const having = (capability: Implementation['capabilities'][number]) =>
  implementations.filter(({ capabilities }) => capabilities.includes(capability));

describe.each(having('control'))('controlling a $name', ({ open }) => {
  test('submits a command at any node', async () => {
    const fixture = await open();
    const { cluster } = fixture;
    const control = requireControl(cluster);
    const client = requireOwnClient(cluster);
    const { voters } = cluster.status.value;
    expect(voters.length).toBeGreaterThan(1);
    for (const node of voters) {
      await waitFor(fixture, control.submit(node, { ...put, value: node }));
      const read = await waitFor(fixture, client.submit({ op: 'get', path: put.path }));
      expect(read).toMatchObject({ ok: true, value: node });
    }
  });

  test('broadcasts from any node', async () => {
    const fixture = await open();
    const { cluster } = fixture;
    const control = await switchProtocol(fixture, 'reliable');
    const { voters } = cluster.readStatus();
    for (const node of voters) await waitFor(fixture, control.broadcast(node, 'pizza'));
    const origins = () => cluster.trace().flatMap((event) => (event.type === 'delivery' ? event.origin : []));
    await advanceUntil(fixture, () => voters.every((node) => origins().includes(node)));
  });

  test('proposes at any node, and rejects a request that the protocol does not support', async () => {
    const fixture = await open();
    const { cluster } = fixture;
    const node = findOtherFollower(cluster);
    const control = await switchProtocol(fixture, 'paxos');
    await waitFor(fixture, control.propose(node, 'pizza'));
    const chosen = await waitFor(fixture, requireOwnClient(cluster).propose('bulgogi'));
    expect(chosen).toEqual({ value: 'pizza', by: node });
    await expect(control.broadcast(node, 'tea')).rejects.toMatchObject({ code: 'unsupported' });
  });

  test('crashes and restarts a node, and rejects an unknown one', async () => {
    const fixture = await open();
    const { cluster } = fixture;
    const [control, node] = [requireControl(cluster), findOtherFollower(cluster)];
    await waitFor(fixture, control.crash(node));
    await advanceUntil(fixture, () => getNodeState(cluster, node) === 'crashed');
    await waitFor(fixture, control.restart(node));
    await advanceUntil(fixture, () => getNodeState(cluster, node) === 'running');
    await expect(waitFor(fixture, control.crash('nobody'))).rejects.toMatchObject({ code: 'unknown-node' });
  });

  test('lists an injected fault and counts the messages that it affects, until it is cleared', async () => {
    const fixture = await open();
    const { cluster } = fixture;
    const control = requireControl(cluster);
    const fault = { kind: 'cut', from: '*', to: findOtherFollower(cluster) } as const;
    const id = await waitFor(fixture, control.faults.add(fault));
    await advanceUntil(fixture, () => cluster.faults.value.some(({ affectedCount }) => affectedCount > 0));
    expect(cluster.faults.value).toMatchObject([{ id, fault }]);
    await waitFor(fixture, control.clearFaults());
    await advanceUntil(fixture, () => cluster.faults.value.length === 0);
  });

  test('replaces some faults with others, and changes nothing if one is invalid', async () => {
    const fixture = await open();
    const { cluster } = fixture;
    const { faults } = requireControl(cluster);
    const cut = { kind: 'cut', from: '*', to: findOtherFollower(cluster) } as const;
    const [old = '', kept = ''] = await waitFor(
      fixture,
      faults.replace([], [cut, { ...cut, kind: 'delay', ms: 5 }]),
    );
    await expect(waitFor(fixture, faults.replace([kept], [{ ...cut, to: 'nobody' }]))).rejects.toMatchObject({
      code: 'unknown-node',
    });
    const [added] = await waitFor(fixture, faults.replace([old, 'already-removed'], [cut]));
    await advanceUntil(fixture, () => cluster.faults.value.some(({ id }) => id === added));
    expect(cluster.faults.value.map(({ id }) => id)).toEqual([kept, added]);
  });

  test('keeps a Byzantine node secret until it is revealed', async () => {
    const fixture = await open();
    const { cluster } = fixture;
    const [control, node] = [requireControl(cluster), findOtherFollower(cluster)];
    await waitFor(fixture, control.byzantine.add(node, 'silent'));
    await advanceUntil(fixture, () => cluster.byzantineNodes.value.length > 0);
    expect(cluster.byzantineNodes.value).toMatchObject([{ node, strategy: 'silent', revealed: false }]);
    await waitFor(fixture, control.reveal(node));
    await advanceUntil(fixture, () => cluster.byzantineNodes.value.some(({ revealed }) => revealed));
  });

  test('commits nothing while paused, and stops the run', async () => {
    const fixture = await open();
    const { cluster } = fixture;
    const control = requireControl(cluster);
    await waitFor(fixture, control.pause());
    await fixture.advance(500);
    const { commitIndex } = cluster.readStatus();
    const submitted = control.submit(findOtherFollower(cluster), put);
    await fixture.advance(1_000);
    expect(cluster.status.value).toMatchObject({ paused: true, commitIndex });
    await waitFor(fixture, Promise.all([control.resume(), submitted]));
    await advanceUntil(fixture, () => cluster.status.value.commitIndex > commitIndex);
    await waitFor(fixture, control.stop());
    await advanceUntil(fixture, () => cluster.status.value.run === null);
  });
});

describe.each(having('rewind'))('rewinding a $name', ({ open }) => {
  /** Opens a cluster and crashes a follower. `beforeMs` is a time on the cluster's clock before the crash. */
  async function openAfterCrash() {
    const fixture = await open();
    const original = fixture.cluster;
    const node = findOtherFollower(original);
    const beforeMs = original.nowMs();
    await fixture.advance(500);
    await waitFor(fixture, requireControl(original).crash(node));
    await fixture.advance(1_000);
    return { fixture, original, node, beforeMs, rewind: requireRewind(original) };
  }

  test('branches from an earlier time, paused, and leaves the original branch unchanged', async () => {
    const { fixture, original, node, beforeMs, rewind } = await openAfterCrash();
    await waitFor(fixture, rewind.branchAt(beforeMs));
    const branch = fixture.cluster;
    expect(branch.readStatus().paused).toBe(true);
    expect([getNodeState(original, node), getNodeState(branch, node)]).toEqual(['crashed', 'running']);
    const [first, second] = rewind.branches.value;
    expect([first?.isShown, second?.isShown, second?.from]).toEqual([false, true, first?.id]);
    await waitFor(fixture, requireRewind(branch).show(first?.id ?? expect.fail('no first branch')));
    expect(getNodeState(fixture.cluster, node)).toBe('crashed');
  });

  test('branches without an action, and names that action as the difference', async () => {
    const { fixture, node, rewind } = await openAfterCrash();
    const crash = rewind.actions.value.at(-1) ?? expect.fail('no action was recorded');
    expect(crash).toMatchObject({ action: { type: 'crash', node } });
    await waitFor(fixture, rewind.branchWithout(crash));
    expect(getNodeState(fixture.cluster, node)).toBe('running');
    expect(rewind.branches.value.at(-1)?.change).toEqual({ ...crash, isLeftOut: true });
  });

  test('undoes the last action', async () => {
    const { fixture, node, rewind } = await openAfterCrash();
    await waitFor(fixture, rewind.undo());
    expect(getNodeState(fixture.cluster, node)).toBe('running');
    expect(requireRewind(fixture.cluster).actions.value).toEqual([]);
  });
});
