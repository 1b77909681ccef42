import { describe, expect, test } from 'vitest';
import { emptyDisk, maxCounter } from '../../core/index.js';
import { bytes } from '../../testing/index.js';
import type { MultiPaxosMessage, SlotProposal } from './messages.js';
import {
  accept,
  accepted,
  electedLeader,
  formatLines,
  heartbeat,
  promise,
  TestServer,
  to,
} from './testing/server.js';

const five = ['a', 'b', 'c', 'd', 'e'];
const proposal = (slot: number, ballot: number, text: string): SlotProposal => ({
  slot,
  ballot,
  value: bytes(text),
});
const partial = (ballot: number, ...proposals: readonly SlotProposal[]): MultiPaxosMessage => ({
  type: 'promise',
  ballot,
  chosenIndex: 0,
  accepted: proposals,
  isWhole: false,
});

/** Returns server `a`, preparing its second ballot: 4 with three voters, 6 with five. */
function candidate(options: object = {}, voters?: readonly string[]): TestServer {
  const a = new TestServer(options, voters);
  a.fireAndSettle('election', 300);
  a.fireAndSettle('election', 300);
  return a;
}

describe('phase 1a', () => {
  test('starts the election timer at start-up', () => {
    const a = new TestServer();
    expect([formatLines(a.restart()), a.state.role.name]).toEqual([['election timer reset'], 'acceptor']);
  });

  test('sends a prepare for the slots after its log, once the ballot is on disk', () => {
    const a = new TestServer();
    a.receive('b', accept(2, 1, 'x'));
    a.receive('b', heartbeat(2, 1));
    expect(formatLines(a.fire('election', 300))).toEqual([
      'election timer reset',
      'write 3: promised = 4',
      'ballot-begun, ballot 4',
      ...['a', 'b', 'c'].map((voter) => `${voter} <- prepare, ballot 4, after 1 (write 3)`),
    ]);
    expect(a.state.leader).toBeNull();
  });

  test('doubles the maximum election timeout after each failed ballot, up to a factor of 16, until there is a leader', () => {
    const timeouts = (a: TestServer, count: number): number[] =>
      Array.from({ length: count }, () => a.fire('election', 300))
        .flat()
        .flatMap((effect) => (effect.type === 'setTimer' ? [effect.afterMs] : []));
    const a = new TestServer({ electionTimeoutMinMs: 100, electionTimeoutMaxMs: 100 });
    expect(timeouts(a, 2)).toEqual([100, 100]);
    const longest = Math.max(...timeouts(a, 50));
    expect(longest).toBeGreaterThan(800);
    expect(longest).toBeLessThanOrEqual(1_600);
    a.receive('b', heartbeat(a.state.promised + 1));
    expect(timeouts(a, 2)).toEqual([100, 100]);
    timeouts(a, 5);
    for (const voter of ['b', 'c']) a.receive(voter, promise(a.state.promised));
    expect(a.deliver('b', { type: 'refused', ballot: a.state.promised, promised: 1_001 })).toContainEqual({
      type: 'setTimer',
      timer: 'election',
      afterMs: 100,
    });
  });

  test('reports that no ballot is left', () => {
    const a = new TestServer();
    a.step({ type: 'start', disk: { ...emptyDisk, values: { promised: maxCounter } } });
    expect(formatLines(a.fire('election', 300))).toEqual([
      'election timer reset',
      `no-ballot-left, highest ${maxCounter}`,
    ]);
  });

  test('ignores phase 2 replies', () => {
    expect(candidate().deliver('b', accepted(4, 1))).toEqual([]);
    expect(candidate().deliver('b', { type: 'heartbeatAck', ballot: 4, round: 1 })).toEqual([]);
  });

  test('ignores a timer of another role', () => {
    expect(electedLeader().fire('election', 0)).toEqual([]);
    expect(candidate().fire('heartbeat', 0)).toEqual([]);
  });
});

describe('promises', () => {
  test('from a majority make the candidate the leader', () => {
    expect(formatLines(candidate().deliver('b', promise(4)))).toEqual([
      'no election',
      'ballot-won, ballot 4',
      'a/client <- clientResponses, leader a, applied 0, responses []',
      'b <- heartbeat, ballot 4, chosenIndex 0, round 0',
      'c <- heartbeat, ballot 4, chosenIndex 0, round 0',
      'heartbeat in 50 ms',
    ]);
  });

  test('count only for the current ballot, from voters, and once per acceptor', () => {
    const a = candidate({}, five);
    for (const [from, ballot] of [
      ['b', 6],
      ['b', 6],
      ['c', 1],
      ['d', 11],
      ['z', 6],
    ] as const)
      a.receive(from, promise(ballot));
    expect(a.state.role.name).toBe('preparing');
  });

  test.each([
    ['b', 'c'],
    ['c', 'b'],
  ])('yield the value of the highest ballot when %s answers before %s', (...order) => {
    const a = candidate({}, five);
    const replies = order.flatMap((from) =>
      a.receive(from, promise(6, 0, [from === 'b' ? proposal(1, 3, 'new') : proposal(1, 2, 'old')])),
    );
    expect(to('b', replies)).toEqual([accept(6, 1, 'new')]);
  });

  test('yield a no-op that was accepted at a higher ballot than a value', () => {
    const a = candidate({}, five);
    a.receive('b', promise(6, 0, [{ slot: 1, ballot: 3, value: null }]));
    expect(to('b', a.receive('c', promise(6, 0, [proposal(1, 2, 'old')])))).toMatchObject([
      { values: [null] },
    ]);
  });

  test('include the values that the candidate itself accepted', () => {
    const a = new TestServer();
    a.receive('b', accept(2, 1, 'own'));
    a.fireAndSettle('election', 300);
    expect(to('c', a.receive('c', promise(4)))).toEqual([accept(4, 1, 'own')]);
  });

  test('are used up to the last slot of the window and no further', () => {
    const replies = candidate({ window: 2 }).receive(
      'b',
      promise(4, 0, [proposal(2, 2, 'x'), proposal(3, 2, 'y')]),
    );
    expect(to('b', replies)).toMatchObject([{ slot: 1, values: [null, bytes('x')] }]);
  });

  test('in several parts extend the election, and a duplicate part changes nothing', () => {
    const a = candidate();
    const part = partial(4, ...[1, 2, 3].map((slot) => proposal(slot, 2, 'x')));
    expect(formatLines(a.deliver('b', part))).toEqual([
      'b <- prepare, ballot 4, after 3',
      'election timer reset',
    ]);
    expect(a.deliver('b', part)).toEqual([]);
  });

  test('stay complete when an earlier part arrives again', () => {
    const a = candidate({}, five);
    a.receive('b', partial(6, proposal(1, 2, 'x')));
    expect(a.receive('b', promise(6, 0, [proposal(2, 2, 'y')]))).toEqual([]);
    a.receive('b', partial(6, proposal(1, 2, 'x')));
    expect(to('b', a.receive('c', promise(6)))).toMatchObject([{ values: [bytes('x'), bytes('y')] }]);
  });

  test('make the candidate fetch from the acceptor with the longest log until it has caught up', () => {
    const a = candidate({}, five);
    a.receive('b', promise(6, 1, [proposal(2, 2, 'stale')]));
    expect(a.receive('c', promise(6, 2, [proposal(3, 3, 'z')]))).toEqual([['c', { type: 'fetch', from: 1 }]]);
    const learn = (from: number): MultiPaxosMessage => ({
      type: 'learn',
      from,
      chosen: [{ ballot: 3, value: bytes('chosen') }],
      chosenIndex: 2,
    });
    expect(a.receive('c', learn(1))).toEqual([['c', { type: 'fetch', from: 2 }]]);
    expect(to('b', a.receive('c', learn(2)))).toEqual([accept(6, 3, 'z', 2)]);
  });

  test('are ignored by a leader', () => {
    expect(electedLeader().deliver('c', promise(1, 0, [proposal(1, 1, 'late')]))).toEqual([]);
  });
});

describe('a refusal', () => {
  const refused = (ballot: number, promised: number): MultiPaxosMessage => ({
    type: 'refused',
    ballot,
    promised,
  });

  test('makes a leader prepare a ballot above the promised one', () => {
    expect(to('b', electedLeader().receive('b', refused(1, 8)))).toEqual([
      { type: 'prepare', ballot: 10, after: 0 },
    ]);
  });

  test.each([
    ['for another ballot', refused(4, 8)],
    ['without a higher promise', refused(1, 1)],
    ['with an implausibly high promise', refused(1, maxCounter - 2)],
  ])('is ignored %s', (_, message) => {
    expect(electedLeader().deliver('b', message)).toEqual([]);
  });

  test('leaves a candidate and an acceptor waiting for their timers', () => {
    expect(candidate().deliver('b', refused(4, 8))).toEqual([]);
    expect(new TestServer().deliver('b', refused(4, 8))).toEqual([]);
  });
});
