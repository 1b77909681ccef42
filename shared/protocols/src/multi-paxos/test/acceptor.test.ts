import { describe, expect, test } from 'vitest';
import { encodeTestPayload, extractSentMessages } from '../../../testing/index.js';
import { maxCounter } from '../../core/index.js';
import type { MultiPaxosMessage } from '../messages.js';
import {
  createElectedLeader,
  formatEffectLines,
  getMessagesSentTo,
  makeAcceptedMessage,
  makeAcceptMessage,
  makeClientRequests,
  makeHeartbeatMessage,
  TestServer,
} from './server.js';

const prepare = (ballot: number, after = 0): MultiPaxosMessage => ({ type: 'prepare', ballot, after });

/** Creates server `a` of three, and advances time past the start-up period in which it rejects candidates. */
function acceptor(options: object = {}): TestServer {
  const a = new TestServer(options);
  a.nowMs += 150;
  return a;
}

describe('an acceptor that receives Prepare (phase 1b)', () => {
  test('sends a promise only once it is on disk', () => {
    const a = acceptor();
    const reply = 'b <- promise, ballot 2, chosenIndex 0, accepted [], isWhole true';
    expect(formatEffectLines(a.deliver('b', prepare(2)))).toEqual([
      'write 1: promised = 2',
      'promised, to b, ballot 2',
      'election timer reset',
      `${reply} (write 1)`,
    ]);
    a.flush();
    expect(formatEffectLines(a.deliver('b', prepare(2)))).toEqual(['election timer reset', reply]);
  });

  test('reports accepted values only once they are on disk', () => {
    const a = acceptor();
    a.receive('b', makeHeartbeatMessage(2));
    a.deliver('b', makeAcceptMessage(2, 1, 'x'));
    expect(formatEffectLines(a.deliver('b', prepare(2))).at(-1)).toBe(
      'b <- promise, ballot 2, chosenIndex 0, accepted [{slot 1, ballot 2, value "x"}], isWhole true (write 2)',
    );
  });

  test('reports its accepted proposals only for slots that it does not know to be chosen', () => {
    const a = acceptor();
    a.receive('b', makeAcceptMessage(2, 1, 'x'));
    a.receive('b', makeAcceptMessage(2, 2, 'y', 1));
    expect(getMessagesSentTo('b', a.receive('b', prepare(5)))).toMatchObject([
      { chosenIndex: 1, accepted: [{ slot: 2 }] },
    ]);
  });

  test.each([
    ['valuesPerMessageMax', { valuesPerMessageMax: 2 }, [1, 1, 1], [[1, 2], [3]]],
    ['bytesPerMessageMax', { bytesPerMessageMax: 1_024 }, [512, 512, 1], [[1, 2], [3]]],
    [
      'bytesPerMessageMax, with an oversized value alone',
      { bytesPerMessageMax: 1_024 },
      [1_025, 1],
      [[1], [2]],
    ],
  ])('splits a large promise into several messages at %s', (_, options, sizes, [first = [], rest = []]) => {
    const a = acceptor(options);
    for (const [i, size] of sizes.entries()) a.receive('b', makeAcceptMessage(2, i + 1, 'x'.repeat(size)));
    const part = (slots: readonly number[], isWhole: boolean) => [
      { accepted: slots.map((slot) => ({ slot })), isWhole },
    ];
    expect(getMessagesSentTo('b', a.receive('b', prepare(5)))).toMatchObject(part(first, false));
    expect(getMessagesSentTo('b', a.receive('b', prepare(5, first.length)))).toMatchObject(part(rest, true));
  });

  test('abandons its own ballot when it promises a higher one', () => {
    const a = acceptor();
    a.fireAndSettle('election', 300);
    a.receive('b', prepare(2));
    expect(a.state.role).toEqual({ name: 'acceptor' });
  });

  test('rejects Accept messages below a ballot that it promised before a restart', () => {
    const a = acceptor();
    a.receive('c', prepare(3));
    a.restart();
    expect(formatEffectLines(a.deliver('b', makeAcceptMessage(2, 1, 'x')))).toEqual([
      'ballot-refused, to b, ballot 2, promised 3',
      'b <- refused, ballot 2, promised 3',
    ]);
  });

  test('rejects other candidates while it is the leader', () => {
    const a = createElectedLeader();
    expect(a.receive('b', prepare(2))).toEqual([['b', { type: 'refused', ballot: 2, promised: 1 }]]);
    expect(getMessagesSentTo('a', extractSentMessages(a.deliver('a', prepare(1))))).toMatchObject([
      { type: 'promise' },
    ]);
    expect(a.state.role.name).toBe('leading');
  });
});

describe('an acceptor that receives Accept (phase 2b)', () => {
  test('treats an Accept without a preceding Prepare as a promise of that ballot', () => {
    expect(formatEffectLines(acceptor().deliver('b', makeAcceptMessage(2, 1, 'x')))).toEqual([
      'write 1: promised = 2; slot-1 = {slot 1, ballot 2, value "x"}',
      'a/client <- clientResponses, leader b, applied 0, responses []',
      'election timer reset',
      'b <- accepted, ballot 2, slot 1, count 1 (write 1)',
    ]);
  });

  test('acknowledges a retransmitted Accept without a second write, once the first write is on disk', () => {
    const a = acceptor();
    a.receive('b', makeHeartbeatMessage(2));
    a.deliver('b', makeAcceptMessage(2, 1, 'x'));
    expect(formatEffectLines(a.deliver('b', makeAcceptMessage(2, 1, 'x')))).toEqual([
      'election timer reset',
      'b <- accepted, ballot 2, slot 1, count 1 (write 2)',
    ]);
  });

  test('reports every value of a batch after a restart, no-ops included', () => {
    const a = acceptor();
    const values = [encodeTestPayload('x'), null, encodeTestPayload('y')];
    a.receive('b', { type: 'accept', ballot: 2, slot: 1, values, chosenIndex: 0 });
    a.restart();
    a.nowMs += 150;
    const proposals = values.map((value, i) => ({ slot: i + 1, ballot: 2, value }));
    expect(getMessagesSentTo('c', a.receive('c', prepare(3)))).toMatchObject([{ accepted: proposals }]);
  });

  test('records the higher ballot when the same value is proposed again', () => {
    const a = acceptor();
    a.receive('b', makeAcceptMessage(2, 1, 'x'));
    a.receive('c', makeAcceptMessage(3, 1, 'x'));
    a.restart();
    expect(a.state.accepted).toEqual({ 1: { ballot: 3, value: encodeTestPayload('x') } });
  });

  test('does not overwrite a later slot on disk when an already chosen slot is proposed again', () => {
    const a = acceptor({ window: 1 });
    a.receive('b', makeAcceptMessage(2, 1, 'x'));
    a.receive('b', makeAcceptMessage(2, 2, 'y', 1));
    expect(a.receive('c', makeAcceptMessage(3, 1, 'x'))).toEqual([['c', makeAcceptedMessage(3, 1)]]);
    a.restart();
    expect(a.state.accepted).toEqual({ 2: { ballot: 2, value: encodeTestPayload('y') } });
  });
});

describe('a heartbeat received by a server', () => {
  test('is acknowledged only after the server has persisted a promise for its ballot', () => {
    const a = acceptor();
    a.deliver('b', makeHeartbeatMessage(2));
    expect(formatEffectLines(a.deliver('b', makeHeartbeatMessage(2)))).toEqual(['election timer reset']);
    expect(formatEffectLines(a.deliver('b', makeHeartbeatMessage(2, 0, 7)))).toEqual([
      'election timer reset',
      'b <- heartbeatAck, ballot 2, round 7 (write 1)',
    ]);
  });

  test('is rejected if its ballot is lower than the promised one, and does not reset the election timer', () => {
    const a = acceptor();
    a.receive('c', makeHeartbeatMessage(3));
    expect(formatEffectLines(a.deliver('b', makeHeartbeatMessage(2, 0, 7)))).toEqual([
      'ballot-refused, to b, ballot 2, promised 3',
      'b <- refused, ballot 2, promised 3',
    ]);
  });

  test('deposes a leader with a lower ballot, which then asks its clients to retry', () => {
    const a = createElectedLeader();
    a.deliver('z', makeClientRequests('write', 1, 'x'));
    expect(formatEffectLines(a.deliver('b', makeHeartbeatMessage(2)))).toEqual([
      'write 2: promised = 2',
      'a/client <- clientResponses, leader b, applied 0, responses []',
      'no heartbeat',
      'z/client <- clientResponses, leader b, applied 0, responses [{request 1, status retry}]',
      'election timer reset',
      'election timer reset',
    ]);
    expect(a.state.role).toEqual({ name: 'acceptor' });
  });
});

test.each([prepare, makeHeartbeatMessage, (ballot: number) => makeAcceptMessage(ballot, 1, 'x')])(
  'is ignored if its ballot does not belong to the sender or is implausibly high (case %#)',
  (message) => {
    const a = acceptor();
    expect(a.deliver('c', message(2))).toEqual([]);
    expect(a.deliver('b', message(maxCounter - 2))).toEqual([]);
    expect(a.deliver('z', message(2))).toEqual([]);
  },
);

describe('a client request at a server that does not lead', () => {
  const retry = (leader: string | null) => [
    `z/client <- clientResponses, leader ${leader}, applied 0, responses [{request 1, status retry}]`,
  ];
  const write = makeClientRequests('write', 1, 'x');

  test('is forwarded to the leader at most twice', () => {
    const a = acceptor();
    a.receive('b', makeHeartbeatMessage(2));
    expect(a.receive('z', write)).toEqual([['b', { ...write, hops: 1 }]]);
    expect(a.receive('c', { ...write, hops: 1 })).toEqual([['b', { ...write, hops: 2 }]]);
    expect(formatEffectLines(a.deliver('c', { ...write, hops: 2 }))).toEqual(retry('b'));
  });

  test('gets a `retry` response once the link to the leader is lost', () => {
    const a = acceptor();
    a.receive('b', makeHeartbeatMessage(2));
    a.step({ type: 'peerDown', peer: 'c' });
    expect(a.state.leader).toBe('b');
    a.step({ type: 'peerDown', peer: 'b' });
    expect(formatEffectLines(a.deliver('z', write))).toEqual(retry(null));
  });

  test('is ignored if its sender is not the client named in it', () => {
    expect(acceptor().deliver('y', write)).toEqual([]);
  });
});
