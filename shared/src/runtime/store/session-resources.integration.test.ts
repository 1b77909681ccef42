import { describe, expect, it } from 'vitest';
import { type HarnessNode, harnessRunId, RuntimeHarness } from '../../../testing/runtime/index.js';
import { isFull } from '../../../testing/suite.js';
import { type ClientNotification, findLeader, type NodeId } from '../../core/index.js';
import { listProtocolNames, type ProtocolName } from '../../manifest.js';
import { protocols } from '../../registry.js';
import { createIdealisedCrypto } from '../../simulator/cluster/crypto.js';
import {
  type Command,
  type CommandResult,
  decodeResult,
  encodeOperation,
  encodeSessionExpiryClaim,
} from '../../store/index.js';
import type { RequestResult } from '../user-requests.js';

const voters: readonly NodeId[] = ['n1', 'n2', 'n3', 'n4'];
const sessionMs = 3_000;

/** A test cluster of four servers and two non-voting clients. */
class Cluster {
  /** Nodes that are partitioned from all others. */
  readonly cut = new Set<NodeId>();
  readonly harness: RuntimeHarness;
  readonly #name: ProtocolName;

  constructor(name: ProtocolName) {
    this.#name = name;
    const passes = (from: NodeId, to: NodeId): boolean => !this.cut.has(from) && !this.cut.has(to);
    this.harness = new RuntimeHarness({ nodes: 6, passes, crypto: createIdealisedCrypto });
    for (const node of this.harness.nodes) this.start(node);
    this.harness.run(3_000);
  }

  get guest(): HarnessNode {
    return this.harness.node(5);
  }

  get other(): HarnessNode {
    return this.harness.node(6);
  }

  start(node: HarnessNode): void {
    const protocol = protocols[this.#name];
    node.boot();
    const instances = voters.includes(node.id) ? ['server', 'client'] : ['client'];
    node.runtime.startRun({
      run: harnessRunId,
      protocol,
      voters,
      options: protocol.parseOptions({}),
      instances,
    });
  }

  leader(): HarnessNode {
    const up = this.harness.nodes.slice(0, 4).filter(({ isUp }) => isUp);
    const seen = up.flatMap(({ id, runtime }) => {
      const observation = runtime.run(harnessRunId)?.instance('server')?.observe();
      return observation === undefined ? [] : [[id, observation] as const];
    });
    const leader = findLeader(seen);
    const found = up.find(({ id }) => id === leader);
    if (found === undefined) throw new Error('there is no leader');
    return found;
  }

  /**
   * Submits a request without waiting. Returns an empty array, to which the result is added when it arrives.
   */
  request(node: HarnessNode, operation: Uint8Array, isRead = false): RequestResult[] {
    return node.request(isRead ? 'read' : 'propose', operation);
  }

  /** Submits a command and waits for its result. */
  submit(node: HarnessNode, command: Command): CommandResult {
    const answers = this.request(
      node,
      encodeOperation(command),
      command.op === 'get' || command.op === 'list',
    );
    for (let waited = 0; waited < 20_000 && answers.length === 0; waited += 10) this.harness.run(10);
    const [answer] = answers;
    if (!answer?.ok) throw new Error(`${command.op} ${command.path}: ${answer?.error ?? 'no answer'}`);
    return decodeResult(answer.result);
  }

  /** Subscribes to changes at `path` (sets a watch) and returns the watch's id. */
  watch(node: HarnessNode, path: string, of: 'value' | 'children' = 'value'): number {
    const set = this.submit(node, { op: 'watch', path, of, sessionMs });
    return 'index' in set ? set.index : 0;
  }

  put(node: HarnessNode, path: string): number {
    const put = this.submit(node, { op: 'put', path, value: 0 });
    return 'index' in put ? put.index : 0;
  }

  createEphemeral(node: HarnessNode, path: string): void {
    const made = this.submit(node, { op: 'create', path, value: node.id, ephemeral: true, sessionMs });
    expect(made).toMatchObject({ ok: true });
  }

  children(path = '/'): readonly string[] {
    const found = this.submit(this.other, { op: 'list', path });
    return found.ok && found.op === 'list' ? found.paths : [];
  }
}

const fired = (watch: number, index: number): ClientNotification => ({ kind: 'fired', watch, index });

const protocolNames = isFull ? listProtocolNames('log') : (['raft', 'pbft'] as const);

it.each(['raft', 'zab'] as const)(
  '%s keeps a crashed owner’s ephemeral entry until one leader lasts for the session timeout',
  (name) => {
    const cluster = new Cluster(name);
    cluster.createEphemeral(cluster.guest, '/mine');
    cluster.guest.crash();
    for (let crashes = 0; crashes < 5; crashes++) {
      const leader = cluster.leader();
      leader.crash();
      cluster.start(leader);
      cluster.harness.run(sessionMs / 2);
    }
    expect(cluster.children()).toEqual(['/mine']);
    cluster.harness.run(sessionMs);
    expect(cluster.children()).toEqual([]);
  },
);

describe.each(protocolNames)('ephemeral entries and watches under %s', (name) => {
  it('keeps an ephemeral entry if only its owner lengthens its timeouts', () => {
    const cluster = new Cluster(name);
    cluster.createEphemeral(cluster.guest, '/mine');
    cluster.guest.runtime.run(harnessRunId)?.setMinTimeout(3_000);
    cluster.harness.run(3 * sessionMs);
    expect(cluster.children()).toEqual(['/mine']);
  });

  it('keeps an ephemeral entry while its owner runs and deletes it after the owner crashes', () => {
    const cluster = new Cluster(name);
    cluster.createEphemeral(cluster.guest, '/members/guest');
    cluster.harness.run(5 * sessionMs);
    expect(cluster.children('/members')).toEqual(['/members/guest']);
    const watch = cluster.watch(cluster.other, '/members', 'children');
    cluster.guest.crash();
    cluster.harness.run(sessionMs / 2);
    expect(cluster.children('/members')).toEqual(['/members/guest']);
    cluster.harness.run(2 * sessionMs);
    expect(cluster.other.notices).toEqual([fired(watch, expect.any(Number))]);
    expect(cluster.children('/members')).toEqual([]);
  });

  it('expires a short session on time while a much longer one exists', () => {
    const cluster = new Cluster(name);
    cluster.submit(cluster.other, {
      op: 'create',
      path: '/long',
      value: 0,
      ephemeral: true,
      sessionMs: 3_600_000,
    });
    cluster.createEphemeral(cluster.guest, '/short');
    cluster.guest.crash();
    cluster.harness.run(1.5 * sessionMs);
    expect(cluster.children()).toEqual(['/long']);
  });

  it('fires each watch once, promptly and in order', () => {
    const cluster = new Cluster(name);
    const [first, second] = [cluster.watch(cluster.guest, '/a'), cluster.watch(cluster.guest, '/b')];
    const changes = ['/b', '/b', '/a'].map((path) => cluster.put(cluster.other, path));
    cluster.harness.run(sessionMs / 6);
    expect(cluster.guest.notices).toEqual([fired(second, changes[0] ?? 0), fired(first, changes[2] ?? 0)]);
    cluster.harness.run(3 * sessionMs);
    expect(cluster.guest.notices).toHaveLength(2);
  });

  it('notifies a watching client of a change before any read shows it that change', () => {
    const cluster = new Cluster(name);
    const watch = cluster.watch(cluster.guest, '/a');
    cluster.cut.add('n5');
    const index = cluster.put(cluster.other, '/a');
    cluster.cut.delete('n5');
    const answers = cluster.request(cluster.guest, encodeOperation({ op: 'get', path: '/a' }), true);
    while (answers.length === 0) {
      expect(cluster.guest.notices.length).toBeLessThanOrEqual(1);
      cluster.harness.run(1);
    }
    expect(cluster.guest.notices).toEqual([fired(watch, index)]);
  });

  it('keeps watches and ephemeral entries across a leader change and delivers missed events', () => {
    const cluster = new Cluster(name);
    const watch = cluster.watch(cluster.guest, '/a');
    cluster.createEphemeral(cluster.guest, '/mine');
    cluster.cut.add('n5');
    const index = cluster.put(cluster.other, '/a');
    const former = cluster.leader();
    former.crash();
    cluster.cut.delete('n5');
    cluster.harness.run(4 * sessionMs);
    expect(cluster.leader()).not.toBe(former);
    expect(cluster.guest.notices).toEqual([fired(watch, index)]);
    expect(cluster.children()).toEqual(['/a', '/mine']);
  });

  it('gives an idle session its full timeout again after a leader change', () => {
    const cluster = new Cluster(name);
    cluster.createEphemeral(cluster.guest, '/mine');
    cluster.cut.add('n5');
    cluster.harness.run(0.6 * sessionMs);
    cluster.leader().crash();
    // The next leader answers this.
    cluster.put(cluster.other, '/x');
    cluster.harness.run(0.6 * sessionMs);
    expect(cluster.children()).toEqual(['/mine', '/x']);
    cluster.harness.run(sessionMs);
    expect(cluster.children()).toEqual(['/x']);
  });

  it('measures session timeouts in cluster time', () => {
    const cluster = new Cluster(name);
    cluster.createEphemeral(cluster.guest, '/mine');
    cluster.guest.crash();
    for (const node of cluster.harness.nodes) if (node.isUp) node.runtime.setSpeed(1 / 4, false);
    cluster.harness.run(3 * sessionMs);
    expect(cluster.children()).toEqual(['/mine']);
    cluster.harness.run(5 * sessionMs);
    expect(cluster.children()).toEqual([]);
  });

  it('keeps watches and ephemeral entries when all servers restart', () => {
    const cluster = new Cluster(name);
    const watch = cluster.watch(cluster.other, '/mine');
    cluster.createEphemeral(cluster.guest, '/mine');
    cluster.createEphemeral(cluster.guest, '/mine/too');
    const servers = cluster.harness.nodes.slice(0, 4);
    for (const node of servers) node.crash();
    for (const node of servers) cluster.start(node);
    cluster.harness.run(3 * sessionMs);
    expect(cluster.children()).toEqual(['/mine']);
    expect(cluster.other.notices).toEqual([fired(watch, expect.any(Number))]);
    cluster.guest.crash();
    cluster.harness.run(3 * sessionMs);
    expect(cluster.children()).toEqual([]);
  });

  it('notifies a client that its session expired and lets it open a new one', () => {
    const cluster = new Cluster(name);
    cluster.createEphemeral(cluster.guest, '/mine');
    cluster.cut.add('n5');
    cluster.harness.run(3 * sessionMs);
    expect(cluster.children()).toEqual([]);
    cluster.cut.delete('n5');
    cluster.harness.run(3 * sessionMs);
    expect(cluster.guest.notices).toEqual([{ kind: 'session-expired' }]);
    cluster.createEphemeral(cluster.guest, '/mine');
    expect(cluster.children()).toEqual(['/mine']);
  });

  it('ignores a request to expire a session that comes from a non-voter or from a single follower', () => {
    const cluster = new Cluster(name);
    cluster.createEphemeral(cluster.guest, '/mine');
    const owner = cluster.submit(cluster.other, { op: 'get', path: '/mine' });
    const session = 'owner' in owner ? (owner.owner?.session ?? 0) : 0;
    cluster.harness.run(2 * sessionMs);
    const leader = cluster.leader();
    const follower = cluster.harness.nodes.find((node) => node !== leader && voters.includes(node.id));
    if (follower === undefined) throw new Error('there is no follower');
    // Claim every index that could be the session's last command.
    const last = cluster.put(cluster.other, '/x');
    for (const node of [cluster.other, follower])
      for (let lastUse = session; lastUse <= last; lastUse += 1)
        cluster.request(node, encodeSessionExpiryClaim({ session, lastUse }));
    cluster.harness.run(500);
    expect(cluster.children()).toEqual(['/mine', '/x']);
  });
});

/** PBFT is not tested here. Its primary stays in office during the outage, so it does expire the sessions. */
it.each(['raft', 'multi-paxos', 'zab'] as const)(
  'under %s, does not expire a session because the cluster had no leader for a while',
  (name) => {
    const cluster = new Cluster(name);
    cluster.createEphemeral(cluster.guest, '/mine');
    for (const node of voters) cluster.cut.add(node);
    cluster.harness.run(2 * sessionMs);
    cluster.cut.clear();
    cluster.harness.run(2 * sessionMs);
    expect(cluster.guest.notices).toEqual([]);
    expect(cluster.children()).toEqual(['/mine']);
  },
);
