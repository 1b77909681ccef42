import { describe, expect, test } from 'vitest';
import type { Effect } from '../../core/index.js';
import { bytes, sent } from '../../testing/index.js';
import type { MultiPaxosMessage } from './messages.js';
import { openBytesMax } from './state.js';
import {
  accepted,
  electedLeader,
  heartbeat,
  lines,
  promise,
  requests,
  type Sent,
  Server,
  to,
} from './testing/server.js';

const heard = (round: number, ballot = 1): MultiPaxosMessage => ({ type: 'heard', ballot, round });

/** Returns the slots of each accept message sent to `node`. */
function slotsSent(node: string, messages: Sent): number[][] {
  return to(node, messages).flatMap((message) =>
    message.type === 'accept' ? [message.values.map((_, i) => message.slot + i)] : [],
  );
}

/** Returns a leader of five servers, with ballot 1. */
function leaderOfFive(options: object = {}): Server {
  const a = new Server(options, ['a', 'b', 'c', 'd', 'e']);
  a.wait('election', 300);
  for (const voter of ['b', 'c']) a.hear(voter, promise(1));
  return a;
}

describe('a write', () => {
  test('is proposed to every acceptor, committed by a majority and answered once applied', () => {
    const a = electedLeader();
    const proposed = a.deliver('z', requests('write', 7, 'x'));
    expect(lines(proposed)).toEqual(
      ['a', 'b', 'c'].map((voter) => `${voter} <- accept, ballot 1, slot 1, values ["x"], chosenIndex 0`),
    );
    a.settle(proposed);
    expect(lines(a.deliver('b', accepted(1, 1)))).toEqual([
      'write 3: 1 = {ballot 1, value "x"}',
      'commit, entries [{index 1, epoch 1, command "x"}]',
      'b <- heartbeat, ballot 1, chosenIndex 1, round 0',
      'c <- heartbeat, ballot 1, chosenIndex 1, round 0',
    ]);
    expect(a.deliver('c', accepted(1, 1))).toEqual([]);
    expect(
      lines(a.step({ type: 'executed', outcomes: [{ index: 1, result: bytes('ok') }], digest: '' })),
    ).toEqual([
      'z/client <- clientResponses, leader a, applied 1, responses [{request 7, status ok, result "ok"}]',
    ]);
    expect(a.state.role).toHaveProperty('open', {});
  });

  test('counts the leader’s own vote only once its acceptor has written the value', () => {
    const a = electedLeader();
    const [own] = to('a', sent(a.deliver('z', requests('write', 1, 'x'))));
    a.deliver('b', accepted(1, 1));
    expect(a.state.commitIndex).toBe(0);
    a.settle(own === undefined ? [] : a.deliver('a', own));
    expect(a.state.commitIndex).toBe(1);
  });

  test('is chosen only by votes for its own slot', () => {
    const a = electedLeader();
    a.hear('z', requests('write', 1, 'x', 'y', 'z'));
    a.hear('b', accepted(1, 2));
    expect(a.state.commitIndex).toBe(0);
    a.hear('b', accepted(1, 1));
    expect(a.state.commitIndex).toBe(2);
  });

  test('is not chosen by a vote that arrived before it was proposed, or for another ballot', () => {
    const a = electedLeader();
    a.hear('b', accepted(1, 1));
    a.hear('z', requests('write', 1, 'x'));
    a.hear('b', accepted(4, 1));
    expect(a.state.commitIndex).toBe(0);
  });

  test('is answered with the result of its own slot', () => {
    const a = electedLeader();
    for (const request of [1, 2]) a.hear('z', requests('write', request, 'x'));
    a.hear('b', accepted(1, 1, 2));
    const outcomes = [1, 2].map((index) => ({ index, result: bytes(`slot ${index}`) }));
    expect(sent(a.step({ type: 'executed', outcomes, digest: '' }))).toMatchObject([
      ['z', { responses: outcomes.map(({ index, result }) => ({ request: index, result })) }],
    ]);
  });

  test('gets the slot after those recovered in phase 1', () => {
    const a = new Server();
    a.wait('election', 300);
    a.hear('b', promise(1, 0, [{ slot: 2, ballot: 1, value: bytes('old') }]));
    expect(slotsSent('b', a.hear('z', requests('write', 1, 'x')))).toEqual([[3]]);
  });
});

describe('flow control', () => {
  test('refuses writes while the window is full', () => {
    const a = electedLeader({ window: 2 });
    const write = (client: string) => a.hear(client, { ...requests('write', 1, 'x'), client });
    expect(['u', 'v', 'w'].flatMap((client) => slotsSent('b', write(client)))).toEqual([[1], [2]]);
    a.hear('b', accepted(1, 1));
    expect(['w', 'x'].flatMap((client) => slotsSent('b', write(client)))).toEqual([[3]]);
  });

  test('refuses writes while the open slots hold too many bytes', () => {
    const a = electedLeader();
    const write = (client: string, size: number) => {
      const large = [{ request: 1, mode: 'write', body: new Uint8Array(size) }] as const;
      return slotsSent('b', sent(a.deliver(client, { ...requests('write', 1), client, requests: large })));
    };
    expect([write('u', openBytesMax - 1), write('v', 1), write('w', 1)]).toEqual([[[1]], [[2]], []]);
    for (const voter of ['b', 'c']) a.deliver(voter, accepted(1, 1));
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
  ])('splits accepts at %s, and retransmits one message per heartbeat', (_, options, sizes, messages) => {
    const a = electedLeader(options);
    const write = requests('write', 1, ...sizes.map((size) => 'x'.repeat(size)));
    expect(slotsSent('b', a.hear('z', write))).toEqual(messages);
    expect(slotsSent('b', a.wait('heartbeat', 50))).toEqual(messages.slice(0, 1));
  });
});

describe('the heartbeat timer', () => {
  test('sends a new heartbeat round to every other server', () => {
    expect(lines(electedLeader().fire('heartbeat', 50))).toEqual([
      'heartbeat in 50 ms',
      'b <- heartbeat, ballot 1, chosenIndex 0, round 1',
      'c <- heartbeat, ballot 1, chosenIndex 0, round 1',
    ]);
  });

  test('retransmits unchosen slots to the acceptors that lack them, once per interval', () => {
    const a = leaderOfFive();
    a.hear('z', requests('write', 1, 'w', 'x', 'y', 'z'));
    a.hear('b', accepted(1, 1, 2));
    a.hear('c', accepted(1, 2));
    expect(slotsSent('d', a.wait('heartbeat', 49))).toEqual([]);
    const resent = a.wait('heartbeat', 1);
    expect([slotsSent('b', resent), slotsSent('d', resent)]).toEqual([[[3, 4]], [[1], [3, 4]]]);
    expect(slotsSent('d', a.wait('heartbeat', 49))).toEqual([]);
  });

  test('deposes a leader that no majority has answered within the election timeout', () => {
    const a = electedLeader();
    a.hear('z', requests('write', 1, 'x'));
    a.wait('heartbeat', 300);
    expect(a.state.role.name).toBe('leading');
    a.hear('a', accepted(1, 1));
    expect(lines(a.fire('heartbeat', 1))).toEqual([
      'no heartbeat',
      'z/client <- clientResponses, leader null, applied 0, responses [{request 1, status retry}]',
      'election timer reset',
      'election timer reset',
    ]);
  });

  test.each([heard(0), accepted(1, 1)])('does not depose a leader within an election timeout of a $type response', (message) => {
    const a = electedLeader();
    a.nowMs += 200;
    a.hear('b', message);
    a.wait('heartbeat', 300);
    expect(a.state.role.name).toBe('leading');
    a.wait('heartbeat', 1);
    expect(a.state.role.name).toBe('acceptor');
  });
});

describe('a read without a lease', () => {
  const noLease = { leaseReads: false };
  const queries = (effects: readonly Effect<MultiPaxosMessage>[]) =>
    lines(effects.filter(({ type }) => type === 'query'));

  test('is answered at the commit index once a majority confirms a new round', () => {
    const a = electedLeader(noLease);
    a.hear('z', requests('write', 1, 'x'));
    a.hear('b', accepted(1, 1));
    expect(a.hear('z', requests('read', 2, 'r'))).toEqual([
      ['b', heartbeat(1, 1, 1)],
      ['c', heartbeat(1, 1, 1)],
    ]);
    expect(lines(a.deliver('b', heard(1)))).toEqual(['query, query 1, operation "r", atIndex 1']);
    expect(lines(a.step({ type: 'queried', query: 1, index: 1, result: bytes('v') }))).toEqual([
      'z/client <- clientResponses, leader a, applied 0, responses [{request 2, status ok, result "v"}]',
    ]);
  });

  test('is not confirmed by an earlier round, another ballot, an accept or the leader itself', () => {
    const a = electedLeader(noLease);
    a.wait('heartbeat', 50);
    a.hear('b', heard(1_000));
    expect(queries(a.deliver('z', requests('read', 1, 'r')))).toEqual([]);
    for (const message of [heard(1), heard(2, 4), accepted(1, 1)])
      expect(a.deliver('b', message)).toEqual([]);
    expect(a.deliver('a', heard(2))).toEqual([]);
  });

  test('needs three of five servers, and is unaffected by a stale reply', () => {
    const a = leaderOfFive(noLease);
    a.wait('heartbeat', 50);
    a.hear('z', requests('read', 1, 'r'));
    for (const round of [2, 2, 1]) expect(a.deliver('b', heard(round))).toEqual([]);
    expect(queries(a.deliver('c', heard(2)))).toHaveLength(1);
  });

  test('waits for the next round if one is already in progress', () => {
    const a = electedLeader(noLease);
    a.hear('z', requests('read', 1, 'first'));
    expect(a.deliver('z', requests('read', 2, 'second'))).toEqual([]);
    expect(lines(a.deliver('b', heard(1)))).toEqual([
      'query, query 1, operation "first", atIndex 0',
      'b <- heartbeat, ballot 1, chosenIndex 0, round 2',
      'c <- heartbeat, ballot 1, chosenIndex 0, round 2',
    ]);
    expect(queries(a.deliver('b', heard(2)))).toEqual(['query, query 2, operation "second", atIndex 0']);
  });

  test('waits until every slot recovered in phase 1 is chosen', () => {
    const a = new Server(noLease);
    a.wait('election', 300);
    a.hear('b', promise(1, 0, [{ slot: 2, ballot: 1, value: bytes('old') }]));
    a.hear('z', requests('read', 1, 'r'));
    expect(to('b', a.hear('b', accepted(1, 1)))).toEqual([heartbeat(1, 1)]);
    expect(to('b', a.hear('b', accepted(1, 2)))).toEqual([heartbeat(1, 2), heartbeat(1, 2, 1)]);
  });

  test('is answered at once by a single server', () => {
    const a = new Server(noLease, ['a']);
    a.wait('election', 300);
    expect(queries(a.deliver('z', requests('read', 1, 'r')))).toHaveLength(1);
  });
});

test('the round that confirms a read also grants a lease', () => {
  const a = electedLeader();
  a.hear('z', requests('read', 1, 'r'));
  a.hear('b', heard(1));
  expect(a.deliver('z', requests('read', 2, 'r'))).toContainEqual(expect.objectContaining({ type: 'query' }));
});

test('a deposed leader ignores late replies and results', () => {
  const a = electedLeader();
  a.hear('z', requests('write', 1, 'x'));
  a.hear('b', heartbeat(2));
  for (const message of [accepted(1, 1), heard(1), accepted(2, 1)])
    expect(a.deliver('c', message)).toEqual([]);
  expect(a.step({ type: 'queried', query: 1, index: 0, result: bytes('v') })).toEqual([]);
});

test('a lease read waits for the store to apply all chosen values', () => {
  const a = electedLeader();
  a.wait('heartbeat', 50);
  a.hear('b', heard(1));
  a.hear('z', requests('write', 1, 'x'));
  a.hear('b', accepted(1, 1));
  expect(lines(a.deliver('z', requests('read', 2, 'r')))).toContain(
    'query, query 1, operation "r", atIndex 1',
  );
});

test('two of four servers are not a majority for an election, a write or a read', () => {
  const a = new Server({ leaseReads: false }, ['a', 'b', 'c', 'd']);
  /** Returns what `probe` finds after two servers have replied, and after three. */
  const afterReplies = <T>(reply: MultiPaxosMessage, probe: () => T): T[] =>
    ['b', 'c'].map((from) => {
      a.hear(from, reply);
      return probe();
    });
  a.wait('election', 300);
  expect(afterReplies(promise(1), () => a.state.role.name)).toEqual(['preparing', 'leading']);
  a.hear('z', requests('write', 1, 'x'));
  expect(afterReplies(accepted(1, 1), () => a.state.commitIndex)).toEqual([0, 1]);
  a.hear('z', requests('read', 2, 'r'));
  expect(['b', 'c'].map((from) => a.deliver(from, heard(1)).length)).toEqual([0, 1]);
});
