import { describe, expect, it } from 'vitest';
import { leaderAmong, type NodeId, type Notice } from '../../core/index.js';
import { runnableProtocols } from '../../facts.js';
import { findProtocol } from '../../registry.js';
import { oracle } from '../../sim/oracle.js';
import { Lab, type LabNode, labRun } from '../../sim/testing/index.js';
import {
  type Command,
  type CommandResult,
  decodeResult,
  encodeClaim,
  encodeOperation,
} from '../../store/index.js';
import type { RequestAnswer } from '../user-requests.js';

const voters: readonly NodeId[] = ['n1', 'n2', 'n3', 'n4'];
const sessionMs = 3_000;

/** Four servers and two non-voting clients, like most tabs in a class. */
class Group {
  /** Nodes that are partitioned from all others. */
  readonly cut = new Set<NodeId>();
  readonly lab: Lab;
  readonly #name: string;

  constructor(name: string) {
    this.#name = name;
    const passes = (from: NodeId, to: NodeId): boolean => !this.cut.has(from) && !this.cut.has(to);
    this.lab = new Lab({ nodes: 6, passes, crypto: oracle });
    for (const node of this.lab.nodes) this.start(node);
    this.lab.run(3_000);
  }

  get guest(): LabNode {
    return this.lab.node(5);
  }

  get other(): LabNode {
    return this.lab.node(6);
  }

  start(node: LabNode): void {
    const protocol = findProtocol(this.#name);
    if (protocol === null) throw new Error(`unknown protocol ${this.#name}`);
    node.boot();
    const instances = voters.includes(node.id) ? ['server', 'client'] : ['client'];
    node.host.startRun({ run: labRun, protocol, voters, options: protocol.parseOptions({}), instances });
  }

  leader(): LabNode {
    const up = this.lab.nodes.slice(0, 4).filter(({ isUp }) => isUp);
    const seen = up.flatMap(({ id, host }) => {
      const observation = host.run(labRun)?.instance('server')?.observe();
      return observation === undefined ? [] : [[id, observation] as const];
    });
    const leader = leaderAmong(seen);
    const found = up.find(({ id }) => id === leader);
    if (found === undefined) throw new Error('there is no leader');
    return found;
  }

  /** Submits a request without waiting. The returned list receives the result. */
  ask(node: LabNode, operation: Uint8Array, isRead = false): RequestAnswer[] {
    return node.request(isRead ? 'read' : 'propose', operation);
  }

  /** Submits a command and waits for its result. */
  submit(node: LabNode, command: Command): CommandResult {
    const answers = this.ask(node, encodeOperation(command), command.op === 'get' || command.op === 'list');
    for (let waited = 0; waited < 20_000 && answers.length === 0; waited += 10) this.lab.run(10);
    const [answer] = answers;
    if (!answer?.ok) throw new Error(`${command.op} ${command.path}: ${answer?.error ?? 'no answer'}`);
    return decodeResult(answer.result);
  }

  /** Sets a watch and returns its id. */
  watch(node: LabNode, path: string, of: 'value' | 'children' = 'value'): number {
    const set = this.submit(node, { op: 'watch', path, of, sessionMs });
    return 'index' in set ? set.index : 0;
  }

  put(node: LabNode, path: string): number {
    const put = this.submit(node, { op: 'put', path, value: 0 });
    return 'index' in put ? put.index : 0;
  }

  own(node: LabNode, path: string): void {
    const made = this.submit(node, { op: 'create', path, value: node.id, ephemeral: true, sessionMs });
    expect(made).toMatchObject({ ok: true });
  }

  children(path = '/'): readonly string[] {
    const found = this.submit(this.other, { op: 'list', path });
    return found.ok && found.op === 'list' ? found.paths : [];
  }
}

const fired = (watch: number, index: number): Notice => ({ kind: 'fired', watch, index });

describe.each(runnableProtocols('log'))('ephemeral entries and watches under %s', (name) => {
  it('keeps an ephemeral entry while its owner runs and deletes it after the owner crashes', () => {
    const group = new Group(name);
    group.own(group.guest, '/members/guest');
    group.lab.run(5 * sessionMs);
    expect(group.children('/members')).toEqual(['/members/guest']);
    const watch = group.watch(group.other, '/members', 'children');
    group.guest.crash();
    group.lab.run(sessionMs / 2);
    expect(group.children('/members')).toEqual(['/members/guest']);
    group.lab.run(2 * sessionMs);
    expect(group.other.notices).toEqual([fired(watch, expect.any(Number))]);
    expect(group.children('/members')).toEqual([]);
  });

  it('expires a short session on time while a much longer one exists', () => {
    const group = new Group(name);
    group.submit(group.other, {
      op: 'create',
      path: '/long',
      value: 0,
      ephemeral: true,
      sessionMs: 3_600_000,
    });
    group.own(group.guest, '/short');
    group.guest.crash();
    group.lab.run(1.5 * sessionMs);
    expect(group.children()).toEqual(['/long']);
  });

  it('fires each watch once, promptly and in order', () => {
    const group = new Group(name);
    const [first, second] = [group.watch(group.guest, '/a'), group.watch(group.guest, '/b')];
    const changes = ['/b', '/b', '/a'].map((path) => group.put(group.other, path));
    group.lab.run(sessionMs / 6);
    expect(group.guest.notices).toEqual([fired(second, changes[0] ?? 0), fired(first, changes[2] ?? 0)]);
    group.lab.run(3 * sessionMs);
    expect(group.guest.notices).toHaveLength(2);
  });

  it('delivers a watch event before any result that shows the change, even if the notification was lost', () => {
    const group = new Group(name);
    const watch = group.watch(group.guest, '/a');
    group.cut.add('n5');
    const index = group.put(group.other, '/a');
    group.cut.delete('n5');
    const answers = group.ask(group.guest, encodeOperation({ op: 'get', path: '/a' }), true);
    while (answers.length === 0) {
      expect(group.guest.notices.length).toBeLessThanOrEqual(1);
      group.lab.run(1);
    }
    expect(group.guest.notices).toEqual([fired(watch, index)]);
  });

  it('keeps watches and ephemeral entries across a leader change and delivers missed events', () => {
    const group = new Group(name);
    const watch = group.watch(group.guest, '/a');
    group.own(group.guest, '/mine');
    group.cut.add('n5');
    const index = group.put(group.other, '/a');
    const former = group.leader();
    former.crash();
    group.cut.delete('n5');
    group.lab.run(4 * sessionMs);
    expect(group.leader()).not.toBe(former);
    expect(group.guest.notices).toEqual([fired(watch, index)]);
    expect(group.children()).toEqual(['/a', '/mine']);
  });

  it('gives an idle session its full timeout again after a leader change', () => {
    const group = new Group(name);
    group.own(group.guest, '/mine');
    group.cut.add('n5');
    group.lab.run(0.6 * sessionMs);
    group.leader().crash();
    // The next leader answers this.
    group.put(group.other, '/x');
    group.lab.run(0.6 * sessionMs);
    expect(group.children()).toEqual(['/mine', '/x']);
    group.lab.run(sessionMs);
    expect(group.children()).toEqual(['/x']);
  });

  it('measures session timeouts in cluster time', () => {
    const group = new Group(name);
    group.own(group.guest, '/mine');
    group.guest.crash();
    for (const node of group.lab.nodes) if (node.isUp) node.host.setPace(1 / 4, false);
    group.lab.run(3 * sessionMs);
    expect(group.children()).toEqual(['/mine']);
    group.lab.run(5 * sessionMs);
    expect(group.children()).toEqual([]);
  });

  it('keeps watches and ephemeral entries when all servers restart', () => {
    const group = new Group(name);
    const watch = group.watch(group.other, '/mine');
    group.own(group.guest, '/mine');
    group.own(group.guest, '/mine/too');
    const servers = group.lab.nodes.slice(0, 4);
    for (const node of servers) node.crash();
    for (const node of servers) group.start(node);
    group.lab.run(3 * sessionMs);
    expect(group.children()).toEqual(['/mine']);
    expect(group.other.notices).toEqual([fired(watch, expect.any(Number))]);
    group.guest.crash();
    group.lab.run(3 * sessionMs);
    expect(group.children()).toEqual([]);
  });

  it('notifies a client that its session expired and lets it open a new one', () => {
    const group = new Group(name);
    group.own(group.guest, '/mine');
    group.cut.add('n5');
    group.lab.run(3 * sessionMs);
    expect(group.children()).toEqual([]);
    group.cut.delete('n5');
    group.lab.run(3 * sessionMs);
    expect(group.guest.notices).toEqual([{ kind: 'session-expired' }]);
    group.own(group.guest, '/mine');
    expect(group.children()).toEqual(['/mine']);
  });

  it('ignores expiry claims from a non-voter or a single follower', () => {
    const group = new Group(name);
    group.own(group.guest, '/mine');
    const owner = group.submit(group.other, { op: 'get', path: '/mine' });
    const session = 'owner' in owner ? (owner.owner?.session ?? 0) : 0;
    group.lab.run(2 * sessionMs);
    const leader = group.leader();
    const follower = group.lab.nodes.find((node) => node !== leader && voters.includes(node.id));
    if (follower === undefined) throw new Error('there is no follower');
    // Claim every index that could be the session's last command.
    const last = group.put(group.other, '/x');
    for (const node of [group.other, follower])
      for (let lastUse = session; lastUse <= last; lastUse += 1)
        group.ask(node, encodeClaim({ session, lastUse }));
    group.lab.run(500);
    expect(group.children()).toEqual(['/mine', '/x']);
  });
});

/**
 * PBFT is excluded: its primary stays in place, so sessions that were unreachable for that long do expire.
 */
it.each(['raft', 'multi-paxos', 'zab'])(
  'under %s, does not expire a session because the cluster had no leader for a while',
  (name) => {
    const group = new Group(name);
    group.own(group.guest, '/mine');
    for (const node of voters) group.cut.add(node);
    group.lab.run(2 * sessionMs);
    group.cut.clear();
    group.lab.run(2 * sessionMs);
    expect(group.guest.notices).toEqual([]);
    expect(group.children()).toEqual(['/mine']);
  },
);
