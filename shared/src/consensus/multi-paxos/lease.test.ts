import { describe, expect, test } from 'vitest';
import { bytes } from '../../testing/index.js';
import type { MultiPaxosMessage } from './messages.js';
import { accepted, promise, Server, to } from './testing/server.js';

const leases = { leaseReads: true, clockDriftPercent: 25 };
/** Of the 150 ms that granters promise. */
const leaseMs = 150 / 1.25;

const read: MultiPaxosMessage = {
  type: 'clientRequests',
  client: 'b',
  hops: 0,
  configuration: { term: 0, index: 0 },
  requests: [{ request: 1, mode: 'read', body: bytes('r') }],
};
const heard = (round: number, ballot = 1): MultiPaxosMessage => ({ type: 'heard', ballot, round });
const prepare = (ballot: number): MultiPaxosMessage => ({ type: 'prepare', ballot, after: 0 });
const heartbeat = (ballot: number): MultiPaxosMessage => ({
  type: 'heartbeat',
  ballot,
  chosenIndex: 0,
  round: 1,
});

/** Node `a` of three leads with ballot 1, and has just sent heartbeat 1. */
function leading(options: object = leases): Server {
  const a = new Server(options);
  a.wait('election', 300);
  a.hear('b', promise(1));
  a.wait('heartbeat', 50);
  return a;
}

/** True when a read is answered without asking anybody. */
function answersAlone(a: Server, afterMs: number): boolean {
  a.nowMs += afterMs;
  return a.deliver('b', read).some(({ type }) => type === 'query');
}

const answerTo = (a: Server, from: string, ballot: number): string | undefined =>
  to(from, a.hear(from, prepare(ballot)))[0]?.type;

describe('a lease at its holder', () => {
  test('expiry on promise: counts from when the heartbeat was sent that a majority has answered, and is shorter by the drift', () => {
    const a = leading();
    expect(answersAlone(a, 0)).toBe(false);
    const b = leading();
    b.nowMs += 20;
    b.hear('b', heard(1));
    expect(answersAlone(b, leaseMs - 21)).toBe(true);
    expect(answersAlone(b, 1)).toBe(false);
  });

  test('expiry on guard: an answer that comes when the lease would be over grants none', () => {
    const a = leading();
    a.nowMs += leaseMs;
    a.hear('b', heard(1));
    expect(answersAlone(a, 0)).toBe(false);
  });

  test('is renewed by each heartbeat that is answered', () => {
    const a = leading();
    a.hear('b', heard(1));
    a.wait('heartbeat', 50);
    a.hear('c', heard(2));
    expect(answersAlone(a, leaseMs - 1)).toBe(true);
  });

  test('answers nothing that a slot would change which phase 1 has found and nobody has seen chosen', () => {
    const a = new Server(leases);
    a.wait('election', 300);
    a.wait('election', 300);
    a.hear('b', promise(4, 0, [{ slot: 1, ballot: 2, value: bytes('old') }]));
    a.wait('heartbeat', 50);
    a.hear('b', heard(1, 4));
    expect(answersAlone(a, 1)).toBe(false);
    a.hear('b', accepted(4, 1));
    expect(answersAlone(a, 1)).toBe(true);
  });

  test('revoke: ends as soon as its holder hears of a higher ballot, and is earned anew under one above that', () => {
    const a = leading();
    a.hear('b', heard(1));
    expect(answersAlone(a, 1)).toBe(true);
    a.hear('c', { type: 'refused', ballot: 1, promised: 3 });
    expect(answersAlone(a, 1)).toBe(false);
    a.hear('b', promise(4));
    a.wait('heartbeat', 50);
    // What was said to its earlier ballot grants nothing now.
    a.hear('b', heard(1));
    expect([a.state.role.name, answersAlone(a, 1)]).toEqual(['leading', false]);
    a.hear('b', heard(1, 4));
    expect(answersAlone(a, 1)).toBe(true);
  });

  test('ends when its clock is not to be trusted, heartbeats on their way included', () => {
    const a = leading();
    a.hear('b', heard(1));
    a.wait('heartbeat', 50);
    a.step({ type: 'clockJumped', byMs: 0 });
    a.hear('b', heard(2));
    expect(answersAlone(a, 1)).toBe(false);
  });

  test('is none where the options have none: each read asks a majority', () => {
    const a = leading({ leaseReads: false });
    a.hear('b', heard(1));
    expect(answersAlone(a, 1)).toBe(false);
  });
});

describe('who has granted a lease', () => {
  test('expiry on promise: helps nobody but its holder to lead until it has run out, whatever becomes of the link to it', () => {
    const a = new Server(leases);
    a.hear('b', heartbeat(2));
    a.step({ type: 'peerDown', peer: 'b' });
    a.nowMs += 149;
    expect(answerTo(a, 'c', 3)).toBe('refused');
    a.nowMs += 1;
    expect(answerTo(a, 'c', 3)).toBe('promise');
  });

  test('extends a running grant with every heartbeat', () => {
    const a = new Server(leases);
    a.hear('b', heartbeat(2));
    a.nowMs += 100;
    a.hear('b', heartbeat(2));
    a.nowMs += 149;
    expect(answerTo(a, 'c', 3)).toBe('refused');
  });

  test('promises its holder a higher ballot at once', () => {
    const a = new Server(leases);
    a.hear('b', heartbeat(2));
    expect(answerTo(a, 'b', 5)).toBe('promise');
    expect(answerTo(a, 'c', 6)).toBe('refused');
  });

  test('grants one to the leader of a higher ballot, and to the earlier one none any more', () => {
    const a = new Server(leases);
    a.hear('b', heartbeat(2));
    expect(a.hear('c', heartbeat(3))).toEqual([['c', heard(1, 3)]]);
    expect(a.hear('b', heartbeat(2))).toEqual([['b', { type: 'refused', ballot: 2, promised: 3 }]]);
    expect([answerTo(a, 'b', 5), answerTo(a, 'c', 6)]).toEqual(['refused', 'promise']);
  });

  test('waits a whole one out after a restart and after a sleep, before it helps anybody, itself included', () => {
    for (const disturb of [
      (a: Server) => a.restart('b', 'c'),
      (a: Server) => a.step({ type: 'clockJumped', byMs: 60_000 }),
    ]) {
      const a = new Server(leases);
      a.nowMs += 1_000;
      disturb(a);
      expect(a.wait('election', 149)).toEqual([]);
      expect(answerTo(a, 'c', 3)).toBe('refused');
      a.nowMs += 1;
      expect(answerTo(a, 'c', 3)).toBe('promise');
    }
  });

  test('grants one at once after a restart to who leads already: others have elected it, and they have waited', () => {
    const a = new Server(leases);
    a.restart('b', 'c');
    expect(a.hear('c', heartbeat(3))).toEqual([['c', heard(1, 3)]]);
    expect([answerTo(a, 'b', 5), answerTo(a, 'c', 6)]).toEqual(['refused', 'promise']);
  });

  test('keeps following its leader when the link to another node fails, even without leases', () => {
    const a = new Server({ leaseReads: false });
    a.hear('b', heartbeat(2));
    a.step({ type: 'peerDown', peer: 'c' });
    expect(answerTo(a, 'c', 3)).toBe('refused');
  });

  test('has nothing to wait for where there are no leases', () => {
    const a = new Server({ leaseReads: false });
    a.hear('b', heartbeat(2));
    a.step({ type: 'peerDown', peer: 'b' });
    expect(answerTo(a, 'c', 3)).toBe('promise');
  });
});
