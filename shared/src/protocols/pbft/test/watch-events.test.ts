import { describe, expect, test } from 'vitest';
import { extractSentMessages, ProcessHarness } from '../../../../testing/index.js';
import { encodeAnswer, encodeOperation } from '../../../store/index.js';
import type { PbftMessage } from '../messages.js';
import { parseOptions } from '../options.js';
import { pbftReplica } from '../replica.js';
import type { PbftState } from '../state.js';
import {
  createClientWithSession,
  getRequestOutcomes,
  getSentRequests,
  getSentSequenceNumbers,
  makePrePrepare,
  makePrepare,
  makeProposal,
  makeRequest,
  requestNumber,
  type TestClient,
  testReplicaIds,
} from './index.js';

test('a PBFT client limits its polling when one replica keeps announcing changes to watched keys', () => {
  const client = createClientWithSession();
  client.write(new Uint8Array(encodeOperation({ op: 'watch', path: '/a', of: 'value' })));
  const update = { sessionMs: 60_000, events: [] };
  const quiet = encodeAnswer({ kind: 'result', result: Uint8Array.of(0), update });
  client.receiveReply(['r0', 'r1', 'r2'], 3, quiet);
  let renewals = 0;
  for (let ms = 0; ms < 1_000; ms += 10) {
    const nudge = { type: 'reply', view: 0, number: 0, tentative: false, results: [] } as const;
    const nudged = client.step({ type: 'deliver', from: 'r3', message: nudge });
    const asked = getSentRequests([...nudged, ...client.advanceTime(10)]);
    const number = asked[0]?.request.body.number;
    if (number === undefined) continue;
    renewals += 1;
    client.receiveReply(['r0', 'r1', 'r2'], number - requestNumber(0), quiet);
  }
  expect(renewals).toBeGreaterThan(1);
  expect(renewals).toBeLessThanOrEqual(5);
});

test('a PBFT client reports a change to a watched key once f + 1 replicas confirm it', () => {
  const client = createClientWithSession();
  client.write(new Uint8Array(encodeOperation({ op: 'watch', path: '/a', of: 'value' })));
  const notificationsAfterReply = (from: string, watch: number): readonly unknown[] => {
    const update = { sessionMs: 60_000, events: [[1, watch, 9]] } as const;
    const answer = encodeAnswer({ kind: 'result', result: Uint8Array.of(0), update });
    return client.receiveReply(from, 3, answer).filter(({ type }) => type === 'notify');
  };
  expect([
    notificationsAfterReply('r3', 5),
    notificationsAfterReply('r3', 5),
    notificationsAfterReply('r0', 4),
  ]).toEqual([[], [], []]);
  expect(notificationsAfterReply('r1', 4)).toEqual([
    { type: 'notify', notice: { kind: 'fired', watch: 4, index: 9 } },
  ]);
  expect(notificationsAfterReply('r2', 4)).toEqual([]);
});

test('a PBFT client stops renewing its session after a renewal is rejected', () => {
  const client = createClientWithSession();
  client.write(new Uint8Array(encodeOperation({ op: 'watch', path: '/a', of: 'value' })));
  const update = { sessionMs: 3_000, events: [] };
  client.receiveReply(
    ['r0', 'r1', 'r2'],
    3,
    encodeAnswer({ kind: 'result', result: Uint8Array.of(0), update }),
  );
  const refused = encodeAnswer({
    kind: 'bad-command',
    why: 'the client has already acknowledged this answer',
  });
  let renewals = 0;
  for (let ms = 0; ms < 10_000; ms += 100) {
    const number = getSentRequests(client.advanceTime(100))[0]?.request.body.number;
    if (number === undefined) continue;
    renewals += 1;
    client.receiveReply(['r0', 'r1', 'r2'], number - requestNumber(0), refused);
  }
  expect(renewals).toBe(1);
});

describe('a PBFT client with a watch', () => {
  const quorum = ['r0', 'r1', 'r2'];
  const watch = new Uint8Array(encodeOperation({ op: 'watch', path: '/a', of: 'value' }));
  const resultWith = (sessionMs: number) =>
    encodeAnswer({ kind: 'result', result: Uint8Array.of(0), update: { sessionMs, events: [] } });

  /** Creates a client whose third request has set a watch. It renews its session every second. */
  function createWatcher(options = {}): TestClient {
    const client = createClientWithSession(options);
    client.write(watch);
    client.receiveReply(quorum, 3, resultWith(3_000));
    return client;
  }

  const countNewRequests = (client: TestClient, ms: number): number =>
    new Set(getSentRequests(client.advanceTime(ms)).map(({ request }) => request.body.number)).size;

  test('postpones its renewal after a command', () => {
    const client = createWatcher();
    client.advanceTime(900);
    client.write();
    client.receiveReply(quorum, 4, resultWith(3_000));
    expect([countNewRequests(client, 999), countNewRequests(client, 1)]).toEqual([0, 1]);
  });

  test('has at most two unanswered renewals', () => {
    const client = createWatcher({ requestTimeoutMs: 10_000 });
    client.advanceTime(5_000);
    const pending = [
      ...client.state.waiting,
      ...client.state.inFlight.flatMap(({ operations }) => operations),
    ];
    expect(pending).toHaveLength(2);
  });

  test('fetches announced events once, and does not report the renewal’s result to the user', () => {
    const client = createWatcher();
    const announcement = { type: 'reply', view: 0, number: 0, tentative: false, results: [] } as const;
    expect(getSentRequests(client.deliver('r0', announcement))).toHaveLength(1);
    expect(getRequestOutcomes(client.receiveReply(quorum, 4, resultWith(3_000)))).toEqual([]);
    expect(countNewRequests(client, 999)).toBe(0);
  });

  test('stops renewing once a renewal shows that the session has no watch left', () => {
    const client = createWatcher();
    client.advanceTime(1_000);
    client.receiveReply(quorum, 4, resultWith(0));
    expect(countNewRequests(client, 3_000)).toBe(0);
  });

  test('reports that its session has expired, and fails no request for the renewal', () => {
    const client = createWatcher();
    client.advanceTime(1_000);
    const effects = client.receiveReply(quorum, 4, encodeAnswer({ kind: 'session-expired' }));
    expect(effects).toContainEqual({ type: 'notify', notice: { kind: 'session-expired' } });
    expect(getRequestOutcomes(effects)).toEqual([]);
  });

  test('has its reads ordered, so that a result cannot overtake a watch event', () => {
    const client = createWatcher({ readOnlyOptimisation: true });
    expect(getSentSequenceNumbers(client.read())).toHaveLength(1);
  });

  test('discards the result of a read-only request that was sent before it set the watch', () => {
    const client = createClientWithSession({ readOnlyOptimisation: true });
    client.read();
    client.write(watch);
    client.receiveReply(quorum, 3, resultWith(3_000));
    const effects = client.receiveReadReply(quorum, 1, 7);
    expect(getRequestOutcomes(effects)).toEqual([]);
    expect(getSentSequenceNumbers(effects)).toHaveLength(1);
  });
});

test.each([
  ['primary announces', 'r0', ['ada']],
  ['backup does not announce', 'r1', []],
])('a PBFT %s a watch event to the watching client', (_, self, expected) => {
  const replica = new ProcessHarness<PbftState, PbftMessage>(pbftReplica, {
    self,
    voters: testReplicaIds,
    options: parseOptions({}),
  });
  replica.start();
  const request = makeRequest('ben', 1);
  const proposal = makeProposal(0, 1, [request]);
  if (self === 'r0') replica.deliver('ben', { type: 'request', request });
  else replica.deliver('r0', makePrePrepare('r0', 0, 1, [request]));
  for (const from of ['r2', 'r3']) {
    replica.deliver(from, { type: 'prepare', prepare: makePrepare(from, proposal) });
    replica.deliver(from, { type: 'commit', ...proposal });
    replica.flush();
  }
  const outcomes = [{ index: 1, result: Uint8Array.of(0), clientsToNotify: ['ada'] }];
  const sent = extractSentMessages(replica.step({ type: 'executed', outcomes, digest: '' }));
  const announcements = sent.filter(
    ([, message]) => message.type === 'reply' && message.results.length === 0,
  );
  expect(announcements.map(([to]) => to)).toEqual(expected);
});
