import { describe, expect, it } from 'vitest';
import { maxForwardingHops } from '../../common/client/index.js';
import type { ProcessEvent } from '../../core/index.js';
import type { RaftMessage } from '../messages.js';
import {
  createServer,
  electAsLeader,
  getSentMessages,
  makeAppendEntries,
  makeAppendSuccess,
  testNowMs,
} from './index.js';

type Event = ProcessEvent<RaftMessage>;
const voters = ['a', 'b', 'c'];
const follower = () => {
  const server = createServer({ currentTerm: 1, voters });
  server.deliver('b', makeAppendEntries([]));
  return server;
};
const leader = () => {
  const server = electAsLeader(createServer({ voters }));
  server.deliver('b', makeAppendSuccess(1, 1));
  return server;
};
const from = (node: string, message: RaftMessage): Event => ({
  type: 'deliver',
  now: testNowMs,
  from: node,
  message,
});
const operation = new Uint8Array();
const configuration = { term: 0, index: 0 };
const installed: RaftMessage = { type: 'installSnapshotResponse', term: 1, matchIndex: 1 };

const ignoredByAll: readonly [string, Event][] = [
  ['an unknown timer', { type: 'timeout', now: testNowMs, timer: 'retry' }],
  ['a proposal meant for the client Process', { type: 'propose', now: testNowMs, request: 1, operation }],
  ['a read meant for the client Process', { type: 'read', now: testNowMs, request: 1, operation }],
  ['a failure detector’s suspicion', { type: 'suspect', now: testNowMs, node: 'b' }],
  ['a failed connection', { type: 'connectFailed', now: testNowMs, peer: 'b' }],
  ['a new link to a non-member', { type: 'peerUp', now: testNowMs, peer: 'stranger' }],
  [
    'the end of a snapshot transfer to a non-member',
    { type: 'snapshotSent', now: testNowMs, to: 'stranger', ok: false },
  ],
  [
    'responses meant for the client Process',
    from('b', { type: 'clientResponses', applied: 0, leader: 'b', responses: [] }),
  ],
  [
    'a server list meant for the client Process',
    from('b', { type: 'clusterServers', configuration, servers: voters }),
  ],
  ['an AppendEntries response from a non-member', from('stranger', makeAppendSuccess(1, 1))],
  ['an InstallSnapshot response from a non-member', from('stranger', installed)],
  [
    'InstallSnapshot without snapshot data',
    from('b', {
      type: 'installSnapshot',
      term: 9,
      lastIncludedIndex: 5,
      lastIncludedTerm: 1,
      configuration: { ...configuration, configuration: { voters, incoming: null, learners: [] } },
    }),
  ],
];
const leaderOnlyEvents: readonly [string, Event][] = [
  ['a leader’s heartbeat timer', { type: 'timeout', now: testNowMs, timer: 'heartbeat' }],
  ['a leader’s commit timer', { type: 'timeout', now: testNowMs, timer: 'commit' }],
  [
    'a query result from the store',
    { type: 'queried', now: testNowMs, query: 1, index: 0, result: operation },
  ],
  ['the end of a snapshot transfer', { type: 'snapshotSent', now: testNowMs, to: 'b', ok: false }],
  ['an acknowledgement', from('b', makeAppendSuccess(0, 1))],
  ['an InstallSnapshot response', from('b', installed)],
];

describe('events that a Raft server ignores', () => {
  it.each(ignoredByAll)('leaders and followers ignore %s', (_what, event) => {
    for (const server of [follower(), leader()]) {
      expect(server.step(event)).toEqual([]);
      expect(server.state.currentTerm).toBe(1);
    }
  });

  it.each(leaderOnlyEvents)('a follower ignores %s', (_what, event) => {
    expect(follower().step(event)).toEqual([]);
  });
});

describe('a follower whose link to the leader goes down', () => {
  it('forgets the leader until the next AppendEntries arrives', () => {
    const server = follower();
    for (const [type, peer] of [
      ['peerUp', 'b'],
      ['peerDown', 'c'],
    ] as const) {
      server.step({ type, peer });
      expect(server.state.leader).toBe('b');
    }
    server.step({ type: 'peerDown', peer: 'b' });
    expect(server.state.leader).toBeNull();
    server.deliver('b', makeAppendEntries([]));
    expect(server.state.leader).toBe('b');
  });
});

describe('request forwarding (dissertation 6.2)', () => {
  const about = { client: 'z', configuration };
  const requests = [{ request: 1, mode: 'write' as const, body: operation }];
  it.each<[string, (hops: number) => RaftMessage]>([
    ['a client’s', (hops) => ({ type: 'clientRequests', ...about, hops, requests })],
    [
      'an administrator’s',
      (hops) => ({
        type: 'controlRequest',
        ...about,
        hops,
        request: 1,
        action: { kind: 'transferLeadership', to: 'c' },
      }),
    ],
  ])(
    'a follower forwards %s request to the leader if it can, and otherwise asks for a retry',
    (_whose, ask) => {
      expect(getSentMessages(follower().deliver('z', ask(0)))).toEqual([{ to: 'b', message: ask(1) }]);
      const retry = [{ to: 'z', message: { responses: [{ request: 1, status: 'retry' }] } }];
      expect(getSentMessages(follower().deliver('c', ask(maxForwardingHops)))).toMatchObject(retry);
      expect(getSentMessages(createServer({ voters }).deliver('z', ask(0)))).toMatchObject(retry);
      // The leader rejects requests forwarded by a non-voter, so the client is redirected instead.
      const removed = createServer({ voters: ['b', 'c', 'd'] });
      removed.deliver('b', makeAppendEntries([]));
      expect(getSentMessages(removed.deliver('z', ask(0)))).toMatchObject([
        { to: 'z', message: { leader: 'b' } },
      ]);
    },
  );
});

describe('requests that impersonate another client', () => {
  const about = { client: 'z', configuration };
  const requests = [{ request: 1, mode: 'write' as const, body: operation }];
  it.each<[string, string, number]>([
    ['a tab sends a request as another tab', 'y', 0],
    ['a server sends an unforwarded request as another tab', 'b', 0],
    ['a non-voter claims to forward another tab’s request', 'y', 1],
  ])('the leader silently drops the request when %s', (_what, sender, hops) => {
    const server = leader();
    expect(server.deliver(sender, { type: 'clientRequests', ...about, hops, requests })).toEqual([]);
    const action = { kind: 'transferLeadership', to: 'c' } as const;
    expect(server.deliver(sender, { type: 'controlRequest', ...about, hops, request: 1, action })).toEqual(
      [],
    );
    expect(server.state.log.entries).toHaveLength(1);
  });
});

it('a follower reacts to a clock jump only by resetting its election timer', () => {
  expect(follower().step({ type: 'clockJumped', byMs: 60_000 })).toEqual([
    { type: 'setTimer', timer: 'election', afterMs: 150 },
  ]);
});

it('a candidate that has slept waits a whole election timeout before it campaigns again', () => {
  const server = follower();
  server.fire('election');
  expect(server.state.role.name).toBe('candidate');
  expect(server.step({ type: 'clockJumped', byMs: 60_000 })).toEqual([
    { type: 'setTimer', timer: 'election', afterMs: 150 },
  ]);
  expect(server.state.role.name).toBe('follower');
});

describe('a change of a node’s clock speed', () => {
  it('affects neither the leader’s role nor a follower’s timer', () => {
    const speedChange = { type: 'clockJumped', now: testNowMs, byMs: 0 } as const;
    const server = leader();
    expect(server.step(speedChange)).toEqual([]);
    expect(server.state.role.name).toBe('leader');
    expect(follower().step(speedChange)).toEqual([]);
    server.completeWrite(server.state.durability.lastWrite);
    expect(server.fire('heartbeat')).not.toEqual([]);
  });
});
