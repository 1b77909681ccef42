import { describe, expect, test } from 'vitest';
import { encodeTestPayload } from '../../../testing/index.js';
import { emptyDisk, maxCounter } from '../../core/index.js';
import type { MultiPaxosMessage, SlotProposal } from '../messages.js';
import {
  createElectedLeader,
  formatEffectLines,
  getMessagesSentTo,
  makeAcceptedMessage,
  makeAcceptMessage,
  makeHeartbeatMessage,
  makePromiseMessage,
  TestServer,
} from './server.js';

const five = ['a', 'b', 'c', 'd', 'e'];
const proposal = (slot: number, ballot: number, text: string): SlotProposal => ({
  slot,
  ballot,
  value: encodeTestPayload(text),
});
const partial = (ballot: number, ...proposals: readonly SlotProposal[]): MultiPaxosMessage => ({
  type: 'promise',
  ballot,
  chosenIndex: 0,
  accepted: proposals,
  isWhole: false,
});

/**
 * Creates server `a` as a candidate that has just started phase 1. Its ballot number is 4 with three voters,
 * and 6 with five.
 */
function candidate(options: object = {}, voters?: readonly string[]): TestServer {
  const a = new TestServer(options, voters);
  a.fireAndSettle('election', 300);
  a.fireAndSettle('election', 300);
  return a;
}

describe('a proposer in phase 1a', () => {
  test('starts the election timer at start-up', () => {
    const a = new TestServer();
    expect([formatEffectLines(a.restart()), a.state.role.name]).toEqual([
      ['election timer reset'],
      'acceptor',
    ]);
  });

  test('sends Prepare for all slots after the end of its log, once the ballot is on disk', () => {
    const a = new TestServer();
    a.receive('b', makeAcceptMessage(2, 1, 'x'));
    a.receive('b', makeHeartbeatMessage(2, 1));
    expect(formatEffectLines(a.fire('election', 300))).toEqual([
      'election timer reset',
      'write 3: promised = 4',
      'ballot-begun, ballot 4',
      ...['a', 'b', 'c'].map((voter) => `${voter} <- prepare, ballot 4, after 1 (write 3)`),
    ]);
    expect(a.state.leader).toBeNull();
  });

  test('doubles the maximum election timeout after each failed ballot, up to a factor of 16', () => {
    const timeouts = (a: TestServer, count: number): number[] =>
      Array.from({ length: count }, () => a.fire('election', 300))
        .flat()
        .flatMap((effect) => (effect.type === 'setTimer' ? [effect.afterMs] : []));
    const a = new TestServer({ electionTimeoutMinMs: 100, electionTimeoutMaxMs: 100 });
    expect(timeouts(a, 2)).toEqual([100, 100]);
    const longest = Math.max(...timeouts(a, 50));
    expect(longest).toBeGreaterThan(800);
    expect(longest).toBeLessThanOrEqual(1_600);
    a.receive('b', makeHeartbeatMessage(a.state.promised + 1));
    expect(timeouts(a, 2)).toEqual([100, 100]);
    timeouts(a, 5);
    for (const voter of ['b', 'c']) a.receive(voter, makePromiseMessage(a.state.promised));
    expect(a.deliver('b', { type: 'refused', ballot: a.state.promised, promised: 1_001 })).toContainEqual({
      type: 'setTimer',
      timer: 'election',
      afterMs: 100,
    });
  });

  test('records a `no-ballot-left` trace event when it has run out of ballot numbers', () => {
    const a = new TestServer();
    a.step({ type: 'start', disk: { ...emptyDisk, values: { promised: maxCounter } } });
    expect(formatEffectLines(a.fire('election', 300))).toEqual([
      'election timer reset',
      `no-ballot-left, highest ${maxCounter}`,
    ]);
  });

  test('ignores phase 2 replies', () => {
    expect(candidate().deliver('b', makeAcceptedMessage(4, 1))).toEqual([]);
    expect(candidate().deliver('b', { type: 'heartbeatAck', ballot: 4, round: 1 })).toEqual([]);
  });

  test('ignores a timer that belongs to another role', () => {
    expect(createElectedLeader().fire('election', 0)).toEqual([]);
    expect(candidate().fire('heartbeat', 0)).toEqual([]);
  });
});

describe('a candidate that collects promises', () => {
  test('becomes the leader once a majority has promised', () => {
    expect(formatEffectLines(candidate().deliver('b', makePromiseMessage(4)))).toEqual([
      'no election',
      'ballot-won, ballot 4',
      'a/client <- clientResponses, leader a, applied 0, responses []',
      'b <- heartbeat, ballot 4, chosenIndex 0, round 0',
      'c <- heartbeat, ballot 4, chosenIndex 0, round 0',
      'heartbeat in 50 ms',
    ]);
  });

  test('counts only promises from voters for its current ballot, once per acceptor', () => {
    const a = candidate({}, five);
    for (const [from, ballot] of [
      ['b', 6],
      ['b', 6],
      ['c', 1],
      ['d', 11],
      ['z', 6],
    ] as const)
      a.receive(from, makePromiseMessage(ballot));
    expect(a.state.role.name).toBe('preparing');
  });

  test.each([
    ['b', 'c'],
    ['c', 'b'],
  ])('proposes the value of the highest reported ballot when %s answers before %s', (...order) => {
    const a = candidate({}, five);
    const replies = order.flatMap((from) =>
      a.receive(
        from,
        makePromiseMessage(6, 0, [from === 'b' ? proposal(1, 3, 'new') : proposal(1, 2, 'old')]),
      ),
    );
    expect(getMessagesSentTo('b', replies)).toEqual([makeAcceptMessage(6, 1, 'new')]);
  });

  test('proposes a no-op that was accepted in a higher ballot than a competing value', () => {
    const a = candidate({}, five);
    a.receive('b', makePromiseMessage(6, 0, [{ slot: 1, ballot: 3, value: null }]));
    expect(
      getMessagesSentTo('b', a.receive('c', makePromiseMessage(6, 0, [proposal(1, 2, 'old')]))),
    ).toMatchObject([{ values: [null] }]);
  });

  test('also considers the values that it has accepted itself', () => {
    const a = new TestServer();
    a.receive('b', makeAcceptMessage(2, 1, 'own'));
    a.fireAndSettle('election', 300);
    expect(getMessagesSentTo('c', a.receive('c', makePromiseMessage(4)))).toEqual([
      makeAcceptMessage(4, 1, 'own'),
    ]);
  });

  test('ignores reported proposals for slots more than `window` past the end of its log', () => {
    const replies = candidate({ window: 2 }).receive(
      'b',
      makePromiseMessage(4, 0, [proposal(2, 2, 'x'), proposal(3, 2, 'y')]),
    );
    expect(getMessagesSentTo('b', replies)).toMatchObject([
      { slot: 1, values: [null, encodeTestPayload('x')] },
    ]);
  });

  test('restarts its election timer for each new part of a promise that spans several messages', () => {
    const a = candidate();
    const part = partial(4, ...[1, 2, 3].map((slot) => proposal(slot, 2, 'x')));
    expect(formatEffectLines(a.deliver('b', part))).toEqual([
      'b <- prepare, ballot 4, after 3',
      'election timer reset',
    ]);
    expect(a.deliver('b', part)).toEqual([]);
  });

  test('ignores a duplicate part of a promise that spans several messages', () => {
    const a = candidate({}, five);
    a.receive('b', partial(6, proposal(1, 2, 'x')));
    expect(a.receive('b', makePromiseMessage(6, 0, [proposal(2, 2, 'y')]))).toEqual([]);
    a.receive('b', partial(6, proposal(1, 2, 'x')));
    expect(getMessagesSentTo('b', a.receive('c', makePromiseMessage(6)))).toMatchObject([
      { values: [encodeTestPayload('x'), encodeTestPayload('y')] },
    ]);
  });

  test('fetches chosen values from the acceptor with the longest log until it has caught up', () => {
    const a = candidate({}, five);
    a.receive('b', makePromiseMessage(6, 1, [proposal(2, 2, 'stale')]));
    expect(a.receive('c', makePromiseMessage(6, 2, [proposal(3, 3, 'z')]))).toEqual([
      ['c', { type: 'fetch', from: 1 }],
    ]);
    const learn = (from: number): MultiPaxosMessage => ({
      type: 'learn',
      from,
      chosen: [{ ballot: 3, value: encodeTestPayload('chosen') }],
      chosenIndex: 2,
    });
    expect(a.receive('c', learn(1))).toEqual([['c', { type: 'fetch', from: 2 }]]);
    expect(getMessagesSentTo('b', a.receive('c', learn(2)))).toEqual([makeAcceptMessage(6, 3, 'z', 2)]);
  });

  test('ignores further promises once it is the leader', () => {
    expect(createElectedLeader().deliver('c', makePromiseMessage(1, 0, [proposal(1, 1, 'late')]))).toEqual(
      [],
    );
  });
});

describe('an acceptor’s rejection of a ballot', () => {
  const refused = (ballot: number, promised: number): MultiPaxosMessage => ({
    type: 'refused',
    ballot,
    promised,
  });

  test('makes a leader start a new ballot above the one that the acceptor has promised', () => {
    expect(getMessagesSentTo('b', createElectedLeader().receive('b', refused(1, 8)))).toEqual([
      { type: 'prepare', ballot: 10, after: 0 },
    ]);
  });

  test.each([
    ['for another ballot', refused(4, 8)],
    ['without a higher promise', refused(1, 1)],
    ['with an implausibly high promise', refused(1, maxCounter - 2)],
  ])('is ignored %s', (_, message) => {
    expect(createElectedLeader().deliver('b', message)).toEqual([]);
  });

  test('has no effect on a server that is not the leader', () => {
    expect(candidate().deliver('b', refused(4, 8))).toEqual([]);
    expect(new TestServer().deliver('b', refused(4, 8))).toEqual([]);
  });
});
