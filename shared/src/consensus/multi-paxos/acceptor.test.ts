import { describe, expect, test } from 'vitest';
import { maxCounter } from '../../core/index.js';
import { bytes, sentMessages } from '../../testing/index.js';
import type { MultiPaxosMessage } from './messages.js';
import {
  accept,
  accepted,
  electedLeader,
  formatLines,
  heartbeat,
  requests,
  TestServer,
  to,
} from './testing/server.js';

const prepare = (ballot: number, after = 0): MultiPaxosMessage => ({ type: 'prepare', ballot, after });

/** Returns server `a` of three, past the lease that it waits out at start-up. */
function acceptor(options: object = {}): TestServer {
  const a = new TestServer(options);
  a.nowMs += 150;
  return a;
}

describe('phase 1b', () => {
  test('promises only once the promise is on disk, and repeats it without another write', () => {
    const a = acceptor();
    const reply = 'b <- promise, ballot 2, chosenIndex 0, accepted [], isWhole true';
    expect(formatLines(a.deliver('b', prepare(2)))).toEqual([
      'write 1: promised = 2',
      'promised, to b, ballot 2',
      'election timer reset',
      `${reply} (write 1)`,
    ]);
    a.flush();
    expect(formatLines(a.deliver('b', prepare(2)))).toEqual(['election timer reset', reply]);
  });

  test('reports accepted values only once they are on disk', () => {
    const a = acceptor();
    a.receive('b', heartbeat(2));
    a.deliver('b', accept(2, 1, 'x'));
    expect(formatLines(a.deliver('b', prepare(2))).at(-1)).toBe(
      'b <- promise, ballot 2, chosenIndex 0, accepted [{slot 1, ballot 2, value "x"}], isWhole true (write 2)',
    );
  });

  test('reports only the length of the chosen prefix, and the proposals in later slots', () => {
    const a = acceptor();
    a.receive('b', accept(2, 1, 'x'));
    a.receive('b', accept(2, 2, 'y', 1));
    expect(to('b', a.receive('b', prepare(5)))).toMatchObject([{ chosenIndex: 1, accepted: [{ slot: 2 }] }]);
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
  ])('splits a promise at %s', (_, options, sizes, [first = [], rest = []]) => {
    const a = acceptor(options);
    for (const [i, size] of sizes.entries()) a.receive('b', accept(2, i + 1, 'x'.repeat(size)));
    const part = (slots: readonly number[], isWhole: boolean) => [
      { accepted: slots.map((slot) => ({ slot })), isWhole },
    ];
    expect(to('b', a.receive('b', prepare(5)))).toMatchObject(part(first, false));
    expect(to('b', a.receive('b', prepare(5, first.length)))).toMatchObject(part(rest, true));
  });

  test('abandons its own ballot when it promises a higher one', () => {
    const a = acceptor();
    a.fireAndSettle('election', 300);
    a.receive('b', prepare(2));
    expect(a.state.role).toEqual({ name: 'acceptor' });
  });

  test('rejects accepts below a ballot that it promised before a restart', () => {
    const a = acceptor();
    a.receive('c', prepare(3));
    a.restart();
    expect(formatLines(a.deliver('b', accept(2, 1, 'x')))).toEqual([
      'ballot-refused, to b, ballot 2, promised 3',
      'b <- refused, ballot 2, promised 3',
    ]);
  });

  test('rejects other candidates while it is the leader', () => {
    const a = electedLeader();
    expect(a.receive('b', prepare(2))).toEqual([['b', { type: 'refused', ballot: 2, promised: 1 }]]);
    expect(to('a', sentMessages(a.deliver('a', prepare(1))))).toMatchObject([{ type: 'promise' }]);
    expect(a.state.role.name).toBe('leading');
  });
});

describe('phase 2b', () => {
  test('treats the first accept of a ballot as a promise, and follows its sender', () => {
    expect(formatLines(acceptor().deliver('b', accept(2, 1, 'x')))).toEqual([
      'write 1: promised = 2; slot-1 = {slot 1, ballot 2, value "x"}',
      'a/client <- clientResponses, leader b, applied 0, responses []',
      'election timer reset',
      'b <- accepted, ballot 2, slot 1, count 1 (write 1)',
    ]);
  });

  test('acknowledges a retransmission without a second write, but not before the first is on disk', () => {
    const a = acceptor();
    a.receive('b', heartbeat(2));
    a.deliver('b', accept(2, 1, 'x'));
    expect(formatLines(a.deliver('b', accept(2, 1, 'x')))).toEqual([
      'election timer reset',
      'b <- accepted, ballot 2, slot 1, count 1 (write 2)',
    ]);
  });

  test('reports every value of a batch after a restart, no-ops included', () => {
    const a = acceptor();
    const values = [bytes('x'), null, bytes('y')];
    a.receive('b', { type: 'accept', ballot: 2, slot: 1, values, chosenIndex: 0 });
    a.restart();
    a.nowMs += 150;
    const proposals = values.map((value, i) => ({ slot: i + 1, ballot: 2, value }));
    expect(to('c', a.receive('c', prepare(3)))).toMatchObject([{ accepted: proposals }]);
  });

  test('records the higher ballot when the same value is proposed again', () => {
    const a = acceptor();
    a.receive('b', accept(2, 1, 'x'));
    a.receive('c', accept(3, 1, 'x'));
    a.restart();
    expect(a.state.accepted).toEqual({ 1: { ballot: 3, value: bytes('x') } });
  });

  test('acknowledges a chosen slot without overwriting the later slot that shares its disk key', () => {
    const a = acceptor({ window: 1 });
    a.receive('b', accept(2, 1, 'x'));
    a.receive('b', accept(2, 2, 'y', 1));
    expect(a.receive('c', accept(3, 1, 'x'))).toEqual([['c', accepted(3, 1)]]);
    a.restart();
    expect(a.state.accepted).toEqual({ 2: { ballot: 2, value: bytes('y') } });
  });
});

describe('a heartbeat', () => {
  test('is answered only if it starts a round, and only once the promise is on disk', () => {
    const a = acceptor();
    a.deliver('b', heartbeat(2));
    expect(formatLines(a.deliver('b', heartbeat(2)))).toEqual(['election timer reset']);
    expect(formatLines(a.deliver('b', heartbeat(2, 0, 7)))).toEqual([
      'election timer reset',
      'b <- heartbeatAck, ballot 2, round 7 (write 1)',
    ]);
  });

  test('of a lower ballot is refused, and neither confirms a round nor resets the election timer', () => {
    const a = acceptor();
    a.receive('c', heartbeat(3));
    expect(formatLines(a.deliver('b', heartbeat(2, 0, 7)))).toEqual([
      'ballot-refused, to b, ballot 2, promised 3',
      'b <- refused, ballot 2, promised 3',
    ]);
  });

  test('of a higher ballot deposes the leader, which asks its clients to retry', () => {
    const a = electedLeader();
    a.deliver('z', requests('write', 1, 'x'));
    expect(formatLines(a.deliver('b', heartbeat(2)))).toEqual([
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

test.each([prepare, heartbeat, (ballot: number) => accept(ballot, 1, 'x')])(
  'ignores a ballot that is not the sender’s, or is implausibly high (%#)',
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
  const write = requests('write', 1, 'x');

  test('is forwarded to the leader at most twice', () => {
    const a = acceptor();
    a.receive('b', heartbeat(2));
    expect(a.receive('z', write)).toEqual([['b', { ...write, hops: 1 }]]);
    expect(a.receive('c', { ...write, hops: 1 })).toEqual([['b', { ...write, hops: 2 }]]);
    expect(formatLines(a.deliver('c', { ...write, hops: 2 }))).toEqual(retry('b'));
  });

  test('gets a retry response once the link to the leader is lost', () => {
    const a = acceptor();
    a.receive('b', heartbeat(2));
    a.step({ type: 'peerDown', peer: 'c' });
    expect(a.state.leader).toBe('b');
    a.step({ type: 'peerDown', peer: 'b' });
    expect(formatLines(a.deliver('z', write))).toEqual(retry(null));
  });

  test('is ignored if it names another client', () => {
    expect(acceptor().deliver('y', write)).toEqual([]);
  });
});
