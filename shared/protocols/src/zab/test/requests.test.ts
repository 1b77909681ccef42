import { describe, expect, test } from 'vitest';
import { type ClientRequests, maxForwardingHops } from '../../common/client/index.js';
import type { Effect } from '../../core/index.js';
import type { ZabMessage } from '../messages.js';
import {
  createEstablishedLeader,
  makeAck,
  messagesSentTo,
  messageTypesSentTo,
  readRequest,
  startServer,
  synchronizeWithLeader,
  writeRequest,
} from './index.js';

/** Returns the `[request, status]` pairs of the responses sent to client `z`. */
const statuses = (effects: readonly Effect<ZabMessage>[], client = 'z'): readonly unknown[] =>
  messagesSentTo(effects, client).flatMap((message) =>
    message.type === 'clientResponses'
      ? message.responses.map(({ request, status }) => [request, status])
      : [],
  );

/** Combines several requests into one message. */
const together = (...messages: readonly ClientRequests[]): ClientRequests => ({
  ...writeRequest(0),
  requests: messages.flatMap(({ requests }) => requests),
});

describe('a server that is not the leader', () => {
  test('forwards client requests to the leader if it can, and otherwise asks the client to retry', () => {
    const a = startServer();
    expect(statuses(a.deliver('z', writeRequest(1)))).toEqual([[1, 'retry']]);
    synchronizeWithLeader(a, 'c', 1);
    a.deliver('c', { type: 'newLeader', epoch: 1, index: 0 });
    const last = maxForwardingHops - 1;
    expect(messagesSentTo(a.deliver('b', { ...writeRequest(1), hops: last }), 'c')).toEqual([
      { ...writeRequest(1), hops: maxForwardingHops },
    ]);
    expect(statuses(a.deliver('b', { ...writeRequest(1), hops: maxForwardingHops }))).toEqual([[1, 'retry']]);
  });

  test('asks clients to retry the requests that it accepted before stepping down', () => {
    const a = createEstablishedLeader();
    a.deliver('z', writeRequest(1));
    expect(statuses(a.deliver('c', { type: 'followerInfo', acceptedEpoch: 9 }))).toEqual([[1, 'retry']]);
    // A late query result is dropped.
    expect(a.step({ type: 'queried', query: 1, index: 0, result: new Uint8Array() })).toEqual([]);
  });
});

describe('a leader', () => {
  test('proposes writes in their order, and answers each once it has been applied', () => {
    const a = createEstablishedLeader();
    const [proposal] = messagesSentTo(
      a.deliver('z', together(writeRequest(4), readRequest(5), writeRequest(6))),
      'b',
    );
    expect(proposal).toMatchObject({
      type: 'propose',
      index: 1,
      transactions: [
        { zxid: { epoch: 1, counter: 1 }, command: Uint8Array.of(4) },
        { zxid: { epoch: 1, counter: 2 }, command: Uint8Array.of(6) },
      ],
    });
    a.flush();
    const committed = a.deliver('b', makeAck({ index: 2, next: 3 }));
    expect(committed).toContainEqual({
      type: 'commit',
      entries: [
        { index: 1, epoch: 1, command: Uint8Array.of(4) },
        { index: 2, epoch: 1, command: Uint8Array.of(6) },
      ],
    });
    expect(messagesSentTo(committed, 'b')).toContainEqual({ type: 'commit', epoch: 1, index: 2 });
    const outcomes = [{ index: 1, result: Uint8Array.of(1) }];
    expect(statuses(a.step({ type: 'executed', digest: '', outcomes }))).toEqual([[4, 'ok']]);
    expect(a.state).toMatchObject({ appliedIndex: 1, dispatchedIndex: 2 });
  });

  test('accepts a request on behalf of another client only if a server has forwarded it', () => {
    const a = createEstablishedLeader();
    expect(a.deliver('y', writeRequest(1))).toEqual([]);
    a.deliver('b', { ...writeRequest(1), hops: 1 });
    expect(a.state.history.entries).toHaveLength(1);
  });

  test.each([
    ['requests', { pendingRequestsMax: 64 }, true],
    ['changes', { outstandingMax: 64 }, false],
  ])('lets one client use at most half of the limit on pending %s', (_what, options, isForReads) => {
    const a = createEstablishedLeader(undefined, options);
    const writes = Array.from({ length: 33 }, (_, i) => writeRequest(i + 1));
    expect(statuses(a.deliver('z', together(...writes)))).toEqual([[33, 'busy']]);
    expect(statuses(a.deliver('z', readRequest(34)))).toEqual(isForReads ? [[34, 'busy']] : []);
    a.deliver('y', { ...writeRequest(1), client: 'y' });
    expect(a.state.history.entries).toHaveLength(33);
    a.flush();
    a.deliver('b', makeAck({ index: 33, next: 34 }));
    expect(statuses(a.deliver('z', writeRequest(35)))).toEqual(isForReads ? [[35, 'busy']] : []);
  });

  test('limits the total size of uncommitted writes', () => {
    const a = createEstablishedLeader();
    const large = (request: number): ClientRequests => ({
      ...writeRequest(0),
      requests: [{ request, mode: 'write', body: new Uint8Array(256 * 1024) }],
    });
    const writes = together(...Array.from({ length: 10 }, (_, i) => large(i + 1)));
    const countRefused = (client: string) =>
      statuses(a.deliver(client, { ...writes, client }), client).length;
    // Each client may use 2 MiB of the 16 MiB, and the last quarter is reserved.
    expect([...'ztuvwxy'].map(countRefused)).toEqual([2, 2, 2, 2, 2, 2, 9]);
    a.flush();
    a.deliver('b', makeAck({ index: 32, next: 33 }));
    expect(countRefused('s')).toBe(2);
  });

  test('confirms its leadership for all waiting reads with a single round of pings', () => {
    const a = createEstablishedLeader();
    const rounds = (effects: readonly Effect<ZabMessage>[]): readonly number[] =>
      messagesSentTo(effects, 'b').flatMap((message) => (message.type === 'ping' ? [message.round] : []));
    expect(rounds(a.deliver('z', readRequest(1)))).toEqual([1]);
    expect(rounds(a.deliver('z', together(readRequest(2), readRequest(3))))).toEqual([]);
    const first = a.deliver('b', makeAck({ round: 1 }));
    expect(first).toContainEqual({ type: 'query', query: 1, operation: Uint8Array.of(1), atIndex: 0 });
    expect(rounds(first)).toEqual([2]);
    const second = a.deliver('b', makeAck({ round: 2 })).filter(({ type }) => type === 'query');
    expect(second).toMatchObject([{ query: 2 }, { query: 3 }]);
    const answer = a.step({ type: 'queried', query: 3, index: 0, result: Uint8Array.of(9) });
    expect(statuses(answer)).toEqual([[3, 'ok']]);
  });

  test('counts only followers that have adopted its epoch when confirming a read', () => {
    const a = createEstablishedLeader();
    a.deliver('c', { type: 'followerInfo', acceptedEpoch: 0 });
    // c has not sent ACKEPOCH, so it is not pinged.
    expect(messageTypesSentTo(a.deliver('z', readRequest(1)), 'c')).toEqual([]);
    expect(a.deliver('c', makeAck({ follows: false, round: 1 }))).toEqual([]);
  });
});

describe('confirming the leadership for a read', () => {
  const queries = (effects: readonly Effect<ZabMessage>[]) => effects.filter(({ type }) => type === 'query');

  test('the only server of a cluster serves a read at once', () => {
    const a = startServer(['a']);
    a.flush();
    expect(queries(a.deliver('z', readRequest(1)))).toHaveLength(1);
  });

  test('an ACK for a round that has not started does not confirm later reads', () => {
    const a = createEstablishedLeader();
    a.deliver('b', makeAck({ round: 1_000 }));
    expect(queries(a.deliver('z', readRequest(1)))).toEqual([]);
  });
});
