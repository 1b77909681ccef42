import { isolating } from '@quorate/runtime/testing';
import { describe, expect, it } from 'vitest';
import { makeControlRequest } from '../../../testing/index.js';
import { summarizeRaftState } from '../observe.js';
import {
  createClusterWithLeader,
  createServer,
  createServerWithConfiguration,
  dropFinalConfigurationEntries,
  electAsLeader,
  type InFlightRaftMessage,
  makeAppendRejection,
  makeAppendSuccess,
  makeJointConfiguration,
  makeReconfigureRequest,
  makeStableConfiguration,
  testNowMs,
} from './index.js';

describe('removing servers', () => {
  it.each([
    ['has not reached its removal', { epoch: 0, index: 1 }, 0],
    ['ends in an earlier term than its removal', { epoch: 1, index: 0 }, 0],
    ['makes it a voter after its removal', { epoch: 0, index: 0 }, 1],
  ])('a server campaigns only if it was added again: its log %s', (_, removal, term) => {
    const server = createServer({ voters: ['a', 'b', 'c'] });
    const effects = server.step({ type: 'timeout', now: testNowMs, timer: 'election', removal });
    expect(server.state.currentTerm).toBe(term);
    expect(effects).toContainEqual(expect.objectContaining({ type: 'setTimer', timer: 'election' }));
  });

  it('a leader that removes itself commits C_new and then transfers leadership', () => {
    const cluster = createClusterWithLeader(3);
    const request = cluster.reconfigure('s1', 's2', 's3');
    cluster.advanceTime(300);
    expect(cluster.responses).toContainEqual({ request, status: 'ok', result: new Uint8Array() });
    expect(['s2', 's3']).toContain(cluster.leader());
    expect(cluster.notes.map(({ code }) => code)).toContain('timeout-now');
  });

  it('a leader that is not in C_new does not count its own copy towards the commit', () => {
    const server = electAsLeader(createServer({ voters: ['a', 'b', 'c'] }));
    for (const from of ['b', 'c']) server.deliver(from, makeAppendSuccess(1, 1));
    server.deliver('z', makeReconfigureRequest(7, 'b', 'c'));
    server.completeWrite(server.state.durability.lastWrite);
    for (const from of ['b', 'c']) server.deliver(from, makeAppendSuccess(2, 1));
    server.completeWrite(server.state.durability.lastWrite);
    expect(server.state.configuration).toEqual(makeStableConfiguration('b', 'c'));
    server.deliver('b', makeAppendSuccess(3, 1));
    expect(server.state.commitIndex).toBe(2);
    server.deliver('c', makeAppendSuccess(3, 1));
    expect(server.state.commitIndex).toBe(3);
  });

  it('a removed leader steps down after an election timeout if the transfer fails', () => {
    const cluster = createClusterWithLeader(3);
    cluster.reconfigure('s1', 's2', 's3');
    const noTimeoutNow = ({ message }: InFlightRaftMessage): boolean => message.type !== 'timeoutNow';
    cluster.advanceTime(1_500, noTimeoutNow);
    expect(cluster.state('s1').role.name).toBe('follower');
    expect(['s2', 's3']).toContain(cluster.leader());
  });

  it.each([0, 5])(
    'a removed node learns of its removal and starts no election (commitNoticeMs %s)',
    (commitNoticeMs) => {
      const cluster = createClusterWithLeader(3, { commitNoticeMs });
      cluster.reconfigure('s1', 's1', 's2');
      cluster.advanceTime(500);
      const { currentTerm } = cluster.state('s1');
      cluster.advanceTime(5_000);
      expect(cluster.state('s3')).toMatchObject({
        role: { name: 'follower' },
        commitIndex: 3,
        configuration: makeStableConfiguration('s1', 's2'),
      });
      expect(cluster.state('s1')).toMatchObject({ role: { name: 'leader' }, currentTerm });
    },
  );

  it.each([true, false])(
    'a node that missed its own removal does not disrupt the leader (PreVote %s)',
    (preVote) => {
      const cluster = createClusterWithLeader(4, { preVote, checkQuorum: true });
      cluster.reconfigure('s1', 's1', 's2', 's3');
      cluster.advanceTime(1_000, isolating('s4'));
      expect(cluster.state('s1').configuration).toEqual(makeStableConfiguration('s1', 's2', 's3'));
      const { currentTerm } = cluster.state('s1');
      cluster.advanceTime(10_000);
      expect(cluster.state('s4').configuration).toEqual(makeStableConfiguration('s1', 's2', 's3', 's4'));
      expect(cluster.state('s1')).toMatchObject({ role: { name: 'leader' }, currentTerm });
    },
  );

  it('a server removed by an uncommitted C_new can still become a candidate (dissertation 4.2.2)', () => {
    const cluster = createClusterWithLeader(2);
    cluster.reconfigure('s1', 's2');
    cluster.settle(dropFinalConfigurationEntries);
    expect(cluster.state('s1').configuration).toEqual(makeStableConfiguration('s2'));
    expect(cluster.state('s2').configuration).toEqual(makeJointConfiguration(['s1', 's2'], ['s2']));
    cluster.crash('s1');
    cluster.restart('s1');
    cluster.advanceTime(3_000);
    expect(cluster.leader()).toBe('s2');
    expect(cluster.state('s2').configuration).toEqual(makeStableConfiguration('s2'));
  });

  it('a removed node can be added again', () => {
    const cluster = createClusterWithLeader(3);
    cluster.reconfigure('s1', 's1', 's2');
    cluster.advanceTime(500);
    cluster.propose('s1', 'meanwhile');
    const request = cluster.reconfigure('s1', 's1', 's2', 's3');
    cluster.advanceTime(1_000);
    expect(cluster.responses).toContainEqual({ request, status: 'ok', result: new Uint8Array() });
    expect(cluster.state('s3').configuration).toEqual(makeStableConfiguration('s1', 's2', 's3'));
  });

  it.each([false, true])(
    'the leader is elected again if it adds a node that raised its term before its removal (CheckQuorum %s)',
    (checkQuorum) => {
      const cluster = createClusterWithLeader(4, { preVote: false, checkQuorum });
      cluster.reconfigure('s1', 's1', 's2', 's3');
      cluster.advanceTime(2_000, isolating('s4'));
      const { currentTerm } = cluster.state('s4');
      expect(currentTerm).toBeGreaterThan(cluster.state('s1').currentTerm);
      cluster.reconfigure('s1', 's1', 's2', 's3', 's4');
      cluster.advanceTime(100);
      expect(cluster.leader()).toBe('s1');
      cluster.reconfigure('s1', 's1', 's2', 's3', 's4');
      cluster.advanceTime(2_000);
      expect(cluster.state('s4')).toMatchObject({
        leader: 's1',
        currentTerm: currentTerm + 1,
        configuration: makeStableConfiguration('s1', 's2', 's3', 's4'),
      });
    },
  );

  it.each([
    ['a voter', 'b', 0, 'follower'],
    ['a learner', 'd', 0, 'candidate'],
    ['a learner, after losing its quorum', 'd', 10_000, 'follower'],
  ])('a leader that receives a higher term from %s', (_, from, afterMs, role) => {
    const server = electAsLeader(
      createServerWithConfiguration({ voters: ['a', 'b', 'c'], incoming: null, learners: ['d'] }),
    );
    server.deliver(from, makeAppendSuccess(0, 9), testNowMs + afterMs);
    expect(server.state.role.name).toBe(role);
  });

  it('the leader removes an unreachable follower and sends it no more messages', () => {
    const cluster = createClusterWithLeader(3);
    cluster.crash('s3');
    cluster.advanceTime(1_000);
    const change = cluster.reconfigure('s1', 's1', 's2');
    cluster.advanceTime(500);
    expect(cluster.statusesOf(change)).toEqual(['ok']);
    const reached = new Set<string>();
    cluster.propose('s1', 'x');
    cluster.advanceTime(1_000, ({ to }) => reached.add(to).size > 0);
    expect([...reached].sort()).toEqual(['s1', 's2']);
  });

  it('the leader commits pending entries with the smaller quorum after a removal', () => {
    const cluster = createClusterWithLeader(2);
    const change = cluster.reconfigure('s1', 's1');
    const [request] = cluster.propose('s1', 'x');
    let reached = 0;
    // s2 acknowledges C_old,new but no later entry.
    cluster.advanceTime(100, ({ to }) => to !== 's2' || reached++ < 1);
    expect([cluster.statusesOf(change), cluster.statusesOf(request)]).toEqual([['ok'], ['ok']]);
  });

  it('a four-server cluster commits nothing with two servers running, but elects a leader with three', () => {
    const cluster = createClusterWithLeader(4, { checkQuorum: true });
    const [lost] = cluster.propose('s1', 'x');
    cluster.advanceTime(1_000, ({ from, to }) => from < 's3' === to < 's3');
    expect([cluster.leader(), cluster.statusesOf(lost)]).toEqual([null, ['retry']]);
    cluster.advanceTime(1_500, isolating('s4'));
    expect(cluster.leader()).not.toBeNull();
  });

  it('a removed leader transfers leadership to the most up-to-date responsive voter', () => {
    const server = electAsLeader(
      createServer({ voters: ['a', 'b', 'c', 'd', 'e'] }, { electionTimeoutMaxMs: 300 }),
    );
    const answer = (from: string, matchIndex: number, now: number) =>
      server.deliver(from, makeAppendSuccess(matchIndex, 1), now);
    for (const from of ['b', 'c', 'd', 'e']) answer(from, 1, testNowMs);
    server.deliver('z', makeReconfigureRequest(7, 'e', 'b', 'c', 'd'));
    server.completeWrite(server.state.durability.lastWrite);
    for (const from of ['b', 'c', 'e']) answer(from, 2, testNowMs);
    answer('e', 3, testNowMs + 10);
    answer('b', 2, testNowMs + 320);
    for (const from of ['c', 'd']) answer(from, 3, testNowMs + 320);
    expect(server.state.role).toMatchObject({ name: 'leader', transfer: { to: 'c' } });
  });
});

describe('a server that is removed and added again in one term', () => {
  it.each([
    ['in the step that commits its removal', true],
    ['after its removal is committed', false],
  ])('keeps its matchIndex if it is added %s (Figure 2)', (_when, isImmediate) => {
    const server = electAsLeader(
      createServerWithConfiguration(makeJointConfiguration(['a', 'b', 'c'], ['a', 'b'])),
    );
    const acknowledge = (from: string, index: number): void => {
      server.completeWrite(server.state.durability.lastWrite);
      server.deliver(from, makeAppendSuccess(index, 2));
    };
    for (const from of ['c', 'b']) acknowledge(from, 2);
    expect(server.state.configuration).toEqual(makeStableConfiguration('a', 'b'));
    if (!isImmediate) {
      acknowledge('b', 3);
      expect(summarizeRaftState(server.state).progress).not.toHaveProperty('c');
      expect(server.deliver('c', makeAppendRejection(2, 3, null, 3))).toEqual([]);
    }
    const request = makeControlRequest(7, { kind: 'reconfigure', voters: ['a', 'b', 'c'] });
    server.deliver('z', { ...request, configuration: { term: 2, index: 3 } });
    acknowledge('b', 3);
    expect(server.state.configuration.learners).toEqual(['c']);
    expect(server.state.role).toMatchObject({ progress: { c: { matchIndex: 2, mode: 'probe' } } });
  });
});
