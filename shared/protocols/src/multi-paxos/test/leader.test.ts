import { describe, expect, test } from 'vitest';
import { encodeTestPayload, extractSentMessages } from '../../../testing/index.js';
import type { Effect } from '../../core/index.js';
import type { MultiPaxosMessage } from '../messages.js';
import { maxProposedSlotBytes } from '../state.js';
import {
  createElectedLeader,
  formatEffectLines,
  getMessagesSentTo,
  makeAcceptedMessage,
  makeClientRequests,
  makeHeartbeatAck,
  makeHeartbeatMessage,
  makePromiseMessage,
  type SentMessages,
  TestServer,
} from './server.js';

/** Returns the slots of each accept message sent to `node`. */
function slotsSent(node: string, messages: SentMessages): number[][] {
  return getMessagesSentTo(node, messages).flatMap((message) =>
    message.type === 'accept' ? [message.values.map((_, i) => message.slot + i)] : [],
  );
}

/** Returns a leader of five servers, with ballot 1. */
function leaderOfFive(options: object = {}): TestServer {
  const a = new TestServer(options, ['a', 'b', 'c', 'd', 'e']);
  a.fireAndSettle('election', 300);
  for (const voter of ['b', 'c']) a.receive(voter, makePromiseMessage(1));
  return a;
}

describe('a client’s write at the leader', () => {
  test('is proposed to every acceptor, committed by a majority and answered once applied', () => {
    const a = createElectedLeader();
    const proposed = a.deliver('z', makeClientRequests('write', 7, 'x'));
    expect(formatEffectLines(proposed)).toEqual(
      ['a', 'b', 'c'].map((voter) => `${voter} <- accept, ballot 1, slot 1, values ["x"], chosenIndex 0`),
    );
    a.settle(proposed);
    expect(formatEffectLines(a.deliver('b', makeAcceptedMessage(1, 1)))).toEqual([
      'write 3: 1 = {ballot 1, value "x"}',
      'commit, entries [{index 1, epoch 1, command "x"}]',
      'b <- heartbeat, ballot 1, chosenIndex 1, round 0',
      'c <- heartbeat, ballot 1, chosenIndex 1, round 0',
    ]);
    expect(a.deliver('c', makeAcceptedMessage(1, 1))).toEqual([]);
    expect(
      formatEffectLines(
        a.step({ type: 'executed', outcomes: [{ index: 1, result: encodeTestPayload('ok') }], digest: '' }),
      ),
    ).toEqual([
      'z/client <- clientResponses, leader a, applied 1, responses [{request 7, status ok, result "ok"}]',
    ]);
    expect(a.state.role).toHaveProperty('open', {});
  });

  test('counts the leader’s own vote only once its acceptor has written the value', () => {
    const a = createElectedLeader();
    const [own] = getMessagesSentTo(
      'a',
      extractSentMessages(a.deliver('z', makeClientRequests('write', 1, 'x'))),
    );
    a.deliver('b', makeAcceptedMessage(1, 1));
    expect(a.state.commitIndex).toBe(0);
    a.settle(own === undefined ? [] : a.deliver('a', own));
    expect(a.state.commitIndex).toBe(1);
  });

  test('is not chosen by Accepted replies for other slots', () => {
    const a = createElectedLeader();
    a.receive('z', makeClientRequests('write', 1, 'x', 'y', 'z'));
    a.receive('b', makeAcceptedMessage(1, 2));
    expect(a.state.commitIndex).toBe(0);
    a.receive('b', makeAcceptedMessage(1, 1));
    expect(a.state.commitIndex).toBe(2);
  });

  test('is not chosen by stale Accepted replies, such as those for another ballot', () => {
    const a = createElectedLeader();
    a.receive('b', makeAcceptedMessage(1, 1));
    a.receive('z', makeClientRequests('write', 1, 'x'));
    a.receive('b', makeAcceptedMessage(4, 1));
    expect(a.state.commitIndex).toBe(0);
  });

  test('is answered with the result of its own slot', () => {
    const a = createElectedLeader();
    for (const request of [1, 2]) a.receive('z', makeClientRequests('write', request, 'x'));
    a.receive('b', makeAcceptedMessage(1, 1, 2));
    const outcomes = [1, 2].map((index) => ({ index, result: encodeTestPayload(`slot ${index}`) }));
    expect(extractSentMessages(a.step({ type: 'executed', outcomes, digest: '' }))).toMatchObject([
      ['z', { responses: outcomes.map(({ index, result }) => ({ request: index, result })) }],
    ]);
  });

  test('gets the first slot after those that the leader recovered in phase 1', () => {
    const a = new TestServer();
    a.fireAndSettle('election', 300);
    a.receive('b', makePromiseMessage(1, 0, [{ slot: 2, ballot: 1, value: encodeTestPayload('old') }]));
    expect(slotsSent('b', a.receive('z', makeClientRequests('write', 1, 'x')))).toEqual([[3]]);
  });
});

describe('the leader’s flow control', () => {
  test('refuses writes while the maximum number of slots is proposed but not chosen', () => {
    const a = createElectedLeader({ window: 2 });
    const write = (client: string) => a.receive(client, { ...makeClientRequests('write', 1, 'x'), client });
    expect(['u', 'v', 'w'].flatMap((client) => slotsSent('b', write(client)))).toEqual([[1], [2]]);
    a.receive('b', makeAcceptedMessage(1, 1));
    expect(['w', 'x'].flatMap((client) => slotsSent('b', write(client)))).toEqual([[3]]);
  });

  test('refuses writes while the proposed but unchosen slots hold too many bytes', () => {
    const a = createElectedLeader();
    const write = (client: string, size: number) => {
      const large = [{ request: 1, mode: 'write', body: new Uint8Array(size) }] as const;
      return slotsSent(
        'b',
        extractSentMessages(
          a.deliver(client, { ...makeClientRequests('write', 1), client, requests: large }),
        ),
      );
    };
    expect([write('u', maxProposedSlotBytes - 1), write('v', 1), write('w', 1)]).toEqual([[[1]], [[2]], []]);
    for (const voter of ['b', 'c']) a.deliver(voter, makeAcceptedMessage(1, 1));
    expect(write('w', 1)).toEqual([[3]]);
  });

  test.each([
    ['valuesPerMessageMax', { valuesPerMessageMax: 2 }, [1, 1, 1], [[1, 2], [3]]],
    [
      'bytesPerMessageMax',
      { bytesPerMessageMax: 1_024 },
      [512, 512, 1, 1],
      [
        [1, 2],
        [3, 4],
      ],
    ],
    [
      'bytesPerMessageMax, with an oversized value alone',
      { bytesPerMessageMax: 1_024 },
      [1_025, 1],
      [[1], [2]],
    ],
  ])('splits Accept messages at %s', (_, options, sizes, messages) => {
    const a = createElectedLeader(options);
    const write = makeClientRequests('write', 1, ...sizes.map((size) => 'x'.repeat(size)));
    expect(slotsSent('b', a.receive('z', write))).toEqual(messages);
    expect(slotsSent('b', a.fireAndSettle('heartbeat', 50))).toEqual(messages.slice(0, 1));
  });
});

describe('the heartbeat timer', () => {
  test('sends a new heartbeat round to every other server', () => {
    expect(formatEffectLines(createElectedLeader().fire('heartbeat', 50))).toEqual([
      'heartbeat in 50 ms',
      'b <- heartbeat, ballot 1, chosenIndex 0, round 1',
      'c <- heartbeat, ballot 1, chosenIndex 0, round 1',
    ]);
  });

  test('retransmits unchosen slots to the acceptors that lack them, once per interval', () => {
    const a = leaderOfFive();
    a.receive('z', makeClientRequests('write', 1, 'w', 'x', 'y', 'z'));
    a.receive('b', makeAcceptedMessage(1, 1, 2));
    a.receive('c', makeAcceptedMessage(1, 2));
    expect(slotsSent('d', a.fireAndSettle('heartbeat', 49))).toEqual([]);
    const resent = a.fireAndSettle('heartbeat', 1);
    expect([slotsSent('b', resent), slotsSent('d', resent)]).toEqual([[[3, 4]], [[1], [3, 4]]]);
    expect(slotsSent('d', a.fireAndSettle('heartbeat', 49))).toEqual([]);
  });

  test('makes a leader step down if no majority has answered within the election timeout', () => {
    const a = createElectedLeader();
    a.receive('z', makeClientRequests('write', 1, 'x'));
    a.fireAndSettle('heartbeat', 300);
    expect(a.state.role.name).toBe('leading');
    a.receive('a', makeAcceptedMessage(1, 1));
    expect(formatEffectLines(a.fire('heartbeat', 1))).toEqual([
      'no heartbeat',
      'z/client <- clientResponses, leader null, applied 0, responses [{request 1, status retry}]',
      'election timer reset',
      'election timer reset',
    ]);
  });

  test.each([makeHeartbeatAck(0), makeAcceptedMessage(1, 1)])(
    'keeps a leader in office for an election timeout after a $type response',
    (message) => {
      const a = createElectedLeader();
      a.nowMs += 200;
      a.receive('b', message);
      a.fireAndSettle('heartbeat', 300);
      expect(a.state.role.name).toBe('leading');
      a.fireAndSettle('heartbeat', 1);
      expect(a.state.role.name).toBe('acceptor');
    },
  );
});

const queries = (effects: readonly Effect<MultiPaxosMessage>[]) =>
  formatEffectLines(effects.filter(({ type }) => type === 'query'));

describe('a read without a lease', () => {
  const noLease = { leaseReads: false };

  test('is answered once a majority acknowledges a new heartbeat', () => {
    const a = createElectedLeader(noLease);
    a.receive('z', makeClientRequests('write', 1, 'x'));
    a.receive('b', makeAcceptedMessage(1, 1));
    expect(a.receive('z', makeClientRequests('read', 2, 'r'))).toEqual([
      ['b', makeHeartbeatMessage(1, 1, 1)],
      ['c', makeHeartbeatMessage(1, 1, 1)],
    ]);
    expect(formatEffectLines(a.deliver('b', makeHeartbeatAck(1)))).toEqual([
      'read-confirmed, client z, confirmed 2, index 1, waiting 0',
      'query, query 1, operation "r", atIndex 1',
    ]);
    expect(
      formatEffectLines(a.step({ type: 'queried', query: 1, index: 1, result: encodeTestPayload('v') })),
    ).toEqual([
      'z/client <- clientResponses, leader a, applied 0, responses [{request 2, status ok, result "v"}]',
    ]);
  });

  test('is confirmed only by other servers’ acknowledgements of the current heartbeat', () => {
    const a = createElectedLeader(noLease);
    a.fireAndSettle('heartbeat', 50);
    a.receive('b', makeHeartbeatAck(1_000));
    expect(queries(a.deliver('z', makeClientRequests('read', 1, 'r')))).toEqual([]);
    for (const message of [makeHeartbeatAck(1), makeHeartbeatAck(2, 4), makeAcceptedMessage(1, 1)])
      expect(a.deliver('b', message)).toEqual([]);
    expect(a.deliver('a', makeHeartbeatAck(2))).toEqual([]);
  });

  test('needs up-to-date confirmations from three of five servers', () => {
    const a = leaderOfFive(noLease);
    a.fireAndSettle('heartbeat', 50);
    a.receive('z', makeClientRequests('read', 1, 'r'));
    const effects = [2, 2, 1].flatMap((round) => a.deliver('b', makeHeartbeatAck(round)));
    expect(formatEffectLines(effects)).toEqual(['read-held, client z, confirmed 2, needed 3']);
    expect(queries(a.deliver('c', makeHeartbeatAck(2)))).toHaveLength(1);
  });

  test('waits for the next heartbeat round if one is already in progress', () => {
    const a = createElectedLeader(noLease);
    a.receive('z', makeClientRequests('read', 1, 'first'));
    expect(formatEffectLines(a.deliver('z', makeClientRequests('read', 2, 'second')))).toEqual([
      'read-held, client z, confirmed 1, needed 2',
    ]);
    expect(formatEffectLines(a.deliver('b', makeHeartbeatAck(1)))).toEqual([
      'read-confirmed, client z, confirmed 2, index 0, waiting 1',
      'query, query 1, operation "first", atIndex 0',
      'b <- heartbeat, ballot 1, chosenIndex 0, round 2',
      'c <- heartbeat, ballot 1, chosenIndex 0, round 2',
    ]);
    expect(queries(a.deliver('b', makeHeartbeatAck(2)))).toEqual([
      'query, query 2, operation "second", atIndex 0',
    ]);
  });

  test('waits until every slot recovered in phase 1 is chosen', () => {
    const a = new TestServer(noLease);
    a.fireAndSettle('election', 300);
    a.receive('b', makePromiseMessage(1, 0, [{ slot: 2, ballot: 1, value: encodeTestPayload('old') }]));
    a.receive('z', makeClientRequests('read', 1, 'r'));
    expect(getMessagesSentTo('b', a.receive('b', makeAcceptedMessage(1, 1)))).toEqual([
      makeHeartbeatMessage(1, 1),
    ]);
    expect(getMessagesSentTo('b', a.receive('b', makeAcceptedMessage(1, 2)))).toEqual([
      makeHeartbeatMessage(1, 2),
      makeHeartbeatMessage(1, 2, 1),
    ]);
  });

  test('is answered immediately in a single-server cluster', () => {
    const a = new TestServer(noLease, ['a']);
    a.fireAndSettle('election', 300);
    expect(queries(a.deliver('z', makeClientRequests('read', 1, 'r')))).toHaveLength(1);
  });
});

test('the heartbeat round that confirms a read also gives the leader a lease', () => {
  const a = createElectedLeader();
  a.receive('z', makeClientRequests('read', 1, 'r'));
  a.receive('b', makeHeartbeatAck(1));
  expect(a.deliver('z', makeClientRequests('read', 2, 'r'))).toContainEqual(
    expect.objectContaining({ type: 'query' }),
  );
});

test('a deposed leader ignores late replies and results', () => {
  const a = createElectedLeader();
  a.receive('z', makeClientRequests('write', 1, 'x'));
  a.receive('b', makeHeartbeatMessage(2));
  for (const message of [makeAcceptedMessage(1, 1), makeHeartbeatAck(1), makeAcceptedMessage(2, 1)])
    expect(a.deliver('c', message)).toEqual([]);
  expect(a.step({ type: 'queried', query: 1, index: 0, result: encodeTestPayload('v') })).toEqual([]);
});

test('a lease read waits for the store to apply all chosen values', () => {
  const a = createElectedLeader();
  a.fireAndSettle('heartbeat', 50);
  a.receive('b', makeHeartbeatAck(1));
  a.receive('z', makeClientRequests('write', 1, 'x'));
  a.receive('b', makeAcceptedMessage(1, 1));
  expect(formatEffectLines(a.deliver('z', makeClientRequests('read', 2, 'r')))).toContain(
    'query, query 1, operation "r", atIndex 1',
  );
});

test('two of four servers are not a majority for an election, a write or a read', () => {
  const a = new TestServer({ leaseReads: false }, ['a', 'b', 'c', 'd']);
  /**
   * Delivers `reply` from `b` and then from `c`, and returns the result of calling `probe` after each
   * delivery.
   */
  const afterReplies = <T>(reply: MultiPaxosMessage, probe: () => T): T[] =>
    ['b', 'c'].map((from) => {
      a.receive(from, reply);
      return probe();
    });
  a.fireAndSettle('election', 300);
  expect(afterReplies(makePromiseMessage(1), () => a.state.role.name)).toEqual(['preparing', 'leading']);
  a.receive('z', makeClientRequests('write', 1, 'x'));
  expect(afterReplies(makeAcceptedMessage(1, 1), () => a.state.commitIndex)).toEqual([0, 1]);
  a.receive('z', makeClientRequests('read', 2, 'r'));
  expect(['b', 'c'].map((from) => queries(a.deliver(from, makeHeartbeatAck(1))).length)).toEqual([0, 1]);
});
