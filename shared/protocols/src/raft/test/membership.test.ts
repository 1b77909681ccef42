import { isolating } from '@quorate/runtime/testing';
import { describe, expect, it } from 'vitest';
import { makeControlRequest } from '../../../testing/index.js';
import { raftServer } from '../raft.js';
import {
  createClusterWithLeader,
  createServer,
  createServerWithConfiguration,
  dropFinalConfigurationEntries,
  electAsLeader,
  getConfigurationsInLog,
  getSentMessages,
  getTraceNotes,
  type InFlightRaftMessage,
  makeAppendSuccess,
  makeJointConfiguration,
  makeReconfigureRequest,
  makeStableConfiguration,
  makeVoteResponse,
  type RaftCluster,
  type TestServer,
  testNowMs,
} from './index.js';

describe('changing the voters (section 6, dissertation 4.3)', () => {
  it('adds new servers as learners, then appends C_old,new and C_new', () => {
    const cluster = createClusterWithLeader(5, {}, { voterCount: 3 });
    cluster.propose('s1', 'x');
    const request = cluster.reconfigure('s1', 's1', 's4', 's5');
    cluster.advanceTime(1_000);
    const old = ['s1', 's2', 's3'];
    const next = ['s1', 's4', 's5'];
    const passed = [
      { voters: old, incoming: null, learners: ['s4', 's5'] },
      makeJointConfiguration(old, next),
      makeStableConfiguration(...next),
    ];
    expect(cluster.responses).toContainEqual({ request, status: 'ok', result: new Uint8Array() });
    for (const id of cluster.ids) expect(getConfigurationsInLog(cluster, id)).toEqual(passed);
  });

  it('the leader completes a request for the unchanged set of voters immediately, without appending to the log', () => {
    const cluster = createClusterWithLeader(3);
    const request = cluster.reconfigure('s1', 's3', 's2', 's1');
    expect(cluster.responses).toContainEqual({ request, status: 'ok', result: new Uint8Array() });
    expect(getConfigurationsInLog(cluster, 's1')).toEqual([]);
  });

  it('a follower forwards a reconfiguration request to the leader', () => {
    const cluster = createClusterWithLeader(3);
    const request = cluster.reconfigure('s2', 's1', 's2');
    cluster.advanceTime(500);
    expect(cluster.responses).toContainEqual({ request, status: 'ok', result: new Uint8Array() });
  });

  it('during a change, the leader refuses a different change but accepts a duplicate request', () => {
    const cluster = createClusterWithLeader(4, {}, { voterCount: 3 });
    const first = cluster.reconfigure('s1', 's1', 's2', 's4');
    const other = cluster.reconfigure('s1', 's1', 's2');
    const same = cluster.reconfigure('s1', 's4', 's2', 's1');
    expect(cluster.responses).toContainEqual({
      request: other,
      status: 'refused',
      reason: 'change-in-progress',
    });
    cluster.advanceTime(1_000);
    for (const request of [first, same]) {
      expect(cluster.responses).toContainEqual({ request, status: 'ok', result: new Uint8Array() });
    }
  });

  it('appends no configuration until the leader has committed an entry of its own term', () => {
    const server = electAsLeader(createServer({ currentTerm: 1, terms: [1], voters: ['a', 'b', 'c'] }));
    server.deliver('b', makeAppendSuccess(1, server.state.currentTerm));
    server.deliver('z', makeReconfigureRequest(7, 'a', 'b'));
    expect(server.state.log.entries.some(({ kind }) => kind === 'configuration')).toBe(false);
    server.deliver('b', makeAppendSuccess(2, server.state.currentTerm));
    expect(server.state.configuration).toEqual(makeJointConfiguration(['a', 'b', 'c'], ['a', 'b']));
  });

  it('refuses a request that names an earlier term, and accepts one that names its own', () => {
    const server = electAsLeader(createServer({ currentTerm: 1, voters: ['a', 'b', 'c'] }));
    const { currentTerm } = server.state;
    server.deliver('b', makeAppendSuccess(1, currentTerm));
    const ask = (request: number, epoch: number) =>
      server.deliver('z', makeControlRequest(request, { kind: 'reconfigure', voters: ['a', 'b'], epoch }));
    expect(getSentMessages(ask(7, currentTerm - 1))).toMatchObject([
      { to: 'z', message: { responses: [{ request: 7, status: 'refused', reason: 'conflict' }] } },
    ]);
    expect(server.state.configuration.incoming).toBeNull();
    ask(8, currentTerm);
    expect(server.state.configuration.incoming).toEqual(['a', 'b']);
  });

  it('logs each step of a reconfiguration with the servers involved', () => {
    const server = electAsLeader(createServer({ voters: ['a', 'b'] }));
    server.deliver('b', makeAppendSuccess(1, 1));
    const steps = [
      server.deliver('z', makeReconfigureRequest(7, 'a', 'c')),
      server.completeWrite(server.state.durability.lastWrite),
      server.deliver('b', makeAppendSuccess(2, 1)),
      // A catch-up round covers the whole log as it was when the round began, so one of two entries is not
      // enough.
      server.deliver('c', makeAppendSuccess(1, 1)),
      server.deliver('c', makeAppendSuccess(2, 1), testNowMs + 150),
      server.completeWrite(server.state.durability.lastWrite),
      server.deliver('b', makeAppendSuccess(3, 1)),
      server.deliver('c', makeAppendSuccess(3, 1)),
    ];
    expect(steps.map((effects) => getTraceNotes(effects).filter(({ code }) => code !== 'committed'))).toEqual(
      [
        [{ code: 'learners-added', data: { learners: 'c' } }],
        [],
        [],
        [],
        [
          { code: 'learner-caught-up', data: { node: 'c', round: 1 } },
          { code: 'joint-entered', data: { voters: 'a b', incoming: 'a c' } },
        ],
        [],
        [],
        [{ code: 'configuration-entered', data: { voters: 'a c' } }],
      ],
    );
    expect(server.state.role).toMatchObject({ others: ['c', 'b'] });
    server.completeWrite(server.state.durability.lastWrite);
    server.deliver('c', makeAppendSuccess(4, 1));
    expect(Object.keys(raftServer.observe(server.state).progress ?? {})).toEqual(['c']);
    expect(server.deliver('b', makeAppendSuccess(3, 1))).toEqual([]);
  });

  it('a leader that steps down asks the requester to retry', () => {
    const cluster = createClusterWithLeader(3);
    const request = cluster.reconfigure('s1', 's1', 's2');
    cluster.step('s1', { type: 'clockJumped', byMs: 60_000 });
    expect(cluster.responses).toContainEqual({ request, status: 'retry' });
  });
});

describe('joint consensus', () => {
  const passed = makeJointConfiguration(['a', 'b', 'c'], ['a', 'd', 'e']);

  it('a candidate needs majorities of both the old and the new voters', () => {
    const candidate = (): TestServer => {
      const server = createServerWithConfiguration(passed);
      server.fire('election');
      server.completeWrite(server.state.durability.lastWrite);
      return server;
    };
    const old = candidate();
    for (const from of ['b', 'c']) old.deliver(from, makeVoteResponse(2));
    expect(old.state.role.name).toBe('candidate');
    old.deliver('d', makeVoteResponse(2));
    expect(old.state.role.name).toBe('leader');
    const fresh = candidate();
    for (const from of ['d', 'e']) fresh.deliver(from, makeVoteResponse(2));
    expect(fresh.state.role.name).toBe('candidate');
    fresh.deliver('c', makeVoteResponse(2));
    expect(fresh.state.role.name).toBe('leader');
  });

  it('commits an entry only when majorities of both the old and the new voters have it', () => {
    const server = createServerWithConfiguration(passed);
    server.fire('election');
    server.completeWrite(server.state.durability.lastWrite);
    for (const from of ['b', 'd']) server.deliver(from, makeVoteResponse(2));
    for (const from of ['d', 'e']) server.deliver(from, makeAppendSuccess(2, 2));
    server.completeWrite(server.state.durability.lastWrite);
    expect(server.state.commitIndex).toBe(0);
    server.deliver('b', makeAppendSuccess(2, 2));
    expect(server.state.commitIndex).toBe(2);
  });

  it('confirms reads with a majority of the new voters once C_new is appended', () => {
    const server = createServerWithConfiguration(passed);
    server.fire('election');
    server.completeWrite(server.state.durability.lastWrite);
    for (const from of ['b', 'd']) server.deliver(from, makeVoteResponse(2));
    server.completeWrite(server.state.durability.lastWrite);
    for (const from of ['b', 'd']) server.deliver(from, makeAppendSuccess(2, 2));
    const read = { request: 1, mode: 'read' as const, body: new Uint8Array() };
    const about = { client: 'z', hops: 0, configuration: { term: 0, index: 0 } };
    server.deliver('z', { type: 'clientRequests', ...about, requests: [read] });
    expect(server.state.configuration).toEqual(makeStableConfiguration('a', 'd', 'e'));
    expect(server.deliver('b', makeAppendSuccess(2, 2, 1)).some(({ type }) => type === 'query')).toBe(false);
    expect(server.deliver('d', makeAppendSuccess(2, 2, 1)).some(({ type }) => type === 'query')).toBe(true);
  });

  it('a leader steps down if only the old voters respond', () => {
    const cluster = createClusterWithLeader(5, { checkQuorum: true }, { voterCount: 3 });
    cluster.reconfigure('s1', 's1', 's4', 's5');
    const oldOnly = (flight: InFlightRaftMessage): boolean =>
      cluster.state('s1').configuration.incoming === null || isolating('s4', 's5')(flight);
    cluster.advanceTime(1_000, oldOnly);
    expect(cluster.nodesThatNoted('stepped-down')).toContain('s1');
    expect(cluster.leader()).toBeNull();
    expect(cluster.state('s1').configuration).toEqual(
      makeJointConfiguration(['s1', 's2', 's3'], ['s1', 's4', 's5']),
    );
  });

  it('a new leader completes an unfinished reconfiguration', () => {
    const cluster = createClusterWithLeader(5, {}, { voterCount: 3 });
    cluster.reconfigure('s1', 's2', 's4', 's5');
    cluster.advanceTime(200, dropFinalConfigurationEntries);
    expect(cluster.state('s1').configuration).toEqual(makeStableConfiguration('s2', 's4', 's5'));
    cluster.crash('s1');
    cluster.advanceTime(2_000);
    const leader = cluster.leader();
    expect(leader).not.toBeNull();
    expect(cluster.state(leader ?? '').configuration).toEqual(makeStableConfiguration('s2', 's4', 's5'));
  });
});

describe('an interrupted reconfiguration', () => {
  /** Runs the cluster until C_old,new is in the logs of all the given servers. */
  const runUntilJoint = (cluster: RaftCluster, ...ids: readonly string[]): void => {
    const isJoint = () => ids.every((id) => cluster.state(id).configuration.incoming !== null);
    expect(cluster.advanceUntil(isJoint, 1_000)).toBe(true);
  };

  it('completes after leadership is transferred to a new server during joint consensus', () => {
    const cluster = createClusterWithLeader(4, {}, { voterCount: 3 });
    cluster.delayMs = () => 5;
    cluster.reconfigure('s1', 's2', 's3', 's4');
    runUntilJoint(cluster, 's1', 's4');
    cluster.transfer('s1', 's4');
    cluster.advanceTime(1_000);
    expect(cluster.leader()).toBe('s4');
    expect(cluster.state('s4').configuration).toEqual(makeStableConfiguration('s2', 's3', 's4'));
  });

  it('completes after all servers crash and restart during joint consensus', () => {
    const cluster = createClusterWithLeader(5, {}, { voterCount: 3 });
    cluster.delayMs = () => 5;
    cluster.reconfigure('s1', 's1', 's4', 's5');
    runUntilJoint(cluster, 's1', 's2', 's4', 's5');
    for (const id of cluster.ids) cluster.crash(id);
    for (const id of cluster.ids) cluster.restart(id);
    cluster.advanceTime(2_000);
    expect(cluster.state(cluster.leader() ?? '').configuration).toEqual(
      makeStableConfiguration('s1', 's4', 's5'),
    );
  });

  it('completes after a learner restarts while catching up', () => {
    const cluster = createClusterWithLeader(4, { entriesPerMessageMax: 4 }, { voterCount: 3 });
    for (let i = 0; i < 30; i++) cluster.propose('s1', `${i}`);
    cluster.settle();
    cluster.delayMs = () => 10;
    const change = cluster.reconfigure('s1', 's1', 's2', 's3', 's4');
    cluster.advanceTime(35);
    expect(cluster.state('s4').log.entries.length).toBeLessThan(30);
    cluster.crash('s4');
    cluster.advanceTime(200);
    cluster.restart('s4');
    cluster.advanceUntil(() => cluster.statusesOf(change).length > 0, 1_000);
    expect(cluster.statusesOf(change)).toEqual(['ok']);
    expect(cluster.commands('s4')).toHaveLength(30);
  });

  it('replaces every voter under load without losing an acknowledged write', () => {
    const cluster = createClusterWithLeader(6, {}, { voterCount: 3 });
    cluster.delayMs = () => 4;
    const change = cluster.reconfigure('s1', 's4', 's5', 's6');
    const writes = new Map<string, number | undefined>();
    for (let i = 0; i < 60; i++) {
      const leader = cluster.leader();
      if (leader !== null) writes.set(`${i}`, cluster.propose(leader, `${i}`)[0]);
      cluster.advanceTime(8);
    }
    cluster.advanceTime(500);
    const answered = [...writes].filter(([, request]) => cluster.statusesOf(request).includes('ok'));
    expect(cluster.statusesOf(change)).toEqual(['ok']);
    expect(answered.length).toBeGreaterThan(40);
    expect(cluster.commands('s4')).toEqual(expect.arrayContaining(answered.map(([command]) => command)));
    for (const id of ['s5', 's6']) expect(cluster.commands(id)).toEqual(cluster.commands('s4'));
  });
});

describe('clients after a reconfiguration (dissertation 6.1)', () => {
  it('a follower sends the current servers only to a client with an outdated configuration', () => {
    const server = createServerWithConfiguration(makeStableConfiguration('a', 'd'));
    const requests = [{ request: 1, mode: 'write' as const, body: new Uint8Array() }];
    const about = { client: 'z', hops: 0, configuration: { term: 0, index: 0 } };
    const effects = server.deliver('z', { type: 'clientRequests', ...about, requests });
    expect(getSentMessages(effects)).toContainEqual({
      to: 'z',
      message: { type: 'clusterServers', configuration: { term: 1, index: 1 }, servers: ['a', 'd'] },
    });
    const known = { ...about, configuration: { term: 1, index: 1 } };
    expect(
      getSentMessages(server.deliver('z', { type: 'clientRequests', ...known, requests })),
    ).toMatchObject([{ message: { type: 'clientRequests' } }]);
  });
});
