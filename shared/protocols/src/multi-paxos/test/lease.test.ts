import { describe, expect, test } from 'vitest';
import { encodeTestPayload, makeClientMessage } from '../../../testing/index.js';
import type { MultiPaxosMessage } from '../messages.js';
import { summarizeMultiPaxosState } from '../observe.js';
import {
  createElectedLeader,
  getMessagesSentTo,
  makeAcceptedMessage,
  makeHeartbeatAck,
  makeHeartbeatMessage,
  makePromiseMessage,
  TestServer,
} from './server.js';

const leases = { leaseReads: true, clockDriftPercent: 25 };
/**
 * The duration of the leader's lease in ms: the 150 ms election timeout, shortened to allow for 25% clock
 * drift.
 */
const leaseMs = 150 / 1.25;

const read = makeClientMessage([{ request: 1, mode: 'read', body: encodeTestPayload('r') }]);
const prepare = (ballot: number): MultiPaxosMessage => ({ type: 'prepare', ballot, after: 0 });
const heartbeat = (ballot: number): MultiPaxosMessage => makeHeartbeatMessage(ballot, 0, 1);

/**
 * Creates server `a` as the leader of three servers, with ballot 1, just after it has sent its first
 * heartbeat round.
 */
function leading(options: object = leases): TestServer {
  const a = createElectedLeader(options);
  a.fireAndSettle('heartbeat', 50);
  return a;
}

/** Sends a read after `afterMs` and returns whether the leader serves it without contacting the acceptors. */
function servesReadLocally(a: TestServer, afterMs: number): boolean {
  a.nowMs += afterMs;
  return a.deliver('z', read).some(({ type }) => type === 'query');
}

const answerTo = (a: TestServer, from: string, ballot: number): string | undefined =>
  getMessagesSentTo(from, a.receive(from, prepare(ballot)))[0]?.type;

describe('the leader’s lease', () => {
  test('is measured from when the acknowledged heartbeat was sent, and shortened to allow for clock drift', () => {
    const a = leading();
    expect(servesReadLocally(a, 0)).toBe(false);
    const b = leading();
    b.nowMs += 20;
    b.receive('b', makeHeartbeatAck(1));
    expect(servesReadLocally(b, leaseMs - 21)).toBe(true);
    expect(servesReadLocally(b, 1)).toBe(false);
  });

  test('is not acquired if a heartbeat is acknowledged more than a lease duration after it was sent', () => {
    const a = leading();
    a.nowMs += leaseMs;
    a.receive('b', makeHeartbeatAck(1));
    expect(servesReadLocally(a, 0)).toBe(false);
  });

  test('is renewed by each acknowledged heartbeat', () => {
    const a = leading();
    a.receive('b', makeHeartbeatAck(1));
    a.fireAndSettle('heartbeat', 50);
    a.receive('c', makeHeartbeatAck(2));
    expect(servesReadLocally(a, leaseMs - 1)).toBe(true);
  });

  test('allows no reads until the slots recovered in phase 1 are chosen', () => {
    const a = new TestServer(leases);
    a.fireAndSettle('election', 300);
    a.fireAndSettle('election', 300);
    a.receive('b', makePromiseMessage(4, 0, [{ slot: 1, ballot: 2, value: encodeTestPayload('old') }]));
    a.fireAndSettle('heartbeat', 50);
    a.receive('b', makeHeartbeatAck(1, 4));
    expect(servesReadLocally(a, 1)).toBe(false);
    a.receive('b', makeAcceptedMessage(4, 1));
    expect(servesReadLocally(a, 1)).toBe(true);
  });

  test('ends when the leader learns of a higher ballot', () => {
    const a = leading();
    a.receive('b', makeHeartbeatAck(1));
    expect(servesReadLocally(a, 1)).toBe(true);
    a.receive('c', { type: 'refused', ballot: 1, promised: 3 });
    expect(servesReadLocally(a, 1)).toBe(false);
    a.receive('b', makePromiseMessage(4));
    a.fireAndSettle('heartbeat', 50);
    // An acknowledgement for the previous ballot no longer grants a lease.
    a.receive('b', makeHeartbeatAck(1));
    expect([a.state.role.name, servesReadLocally(a, 1)]).toEqual(['leading', false]);
    a.receive('b', makeHeartbeatAck(1, 4));
    expect(servesReadLocally(a, 1)).toBe(true);
  });

  test('ends on a clock jump, and is not renewed by heartbeats sent before it', () => {
    const a = leading();
    a.receive('b', makeHeartbeatAck(1));
    a.fireAndSettle('heartbeat', 50);
    a.step({ type: 'clockJumped', byMs: 0 });
    a.receive('b', makeHeartbeatAck(2));
    expect(servesReadLocally(a, 1)).toBe(false);
  });

  test('is not used when lease reads are off', () => {
    const a = leading({ leaseReads: false });
    a.receive('b', makeHeartbeatAck(1));
    expect(servesReadLocally(a, 1)).toBe(false);
  });
});

describe('an acceptor that has granted a lease', () => {
  test('rejects other candidates until the lease expires, even if the link to the leader is lost', () => {
    const a = new TestServer(leases);
    a.receive('b', heartbeat(2));
    a.step({ type: 'peerDown', peer: 'b' });
    a.nowMs += 149;
    expect(answerTo(a, 'c', 3)).toBe('refused');
    a.nowMs += 1;
    expect(answerTo(a, 'c', 3)).toBe('promise');
  });

  test('extends the lease with every heartbeat', () => {
    const a = new TestServer(leases);
    a.receive('b', heartbeat(2));
    a.nowMs += 100;
    a.receive('b', heartbeat(2));
    a.nowMs += 149;
    expect(answerTo(a, 'c', 3)).toBe('refused');
  });

  test('still promises a higher ballot if the lease holder itself requests it', () => {
    const a = new TestServer(leases);
    a.receive('b', heartbeat(2));
    expect(answerTo(a, 'b', 5)).toBe('promise');
    expect(answerTo(a, 'c', 6)).toBe('refused');
  });

  test('transfers the lease to a leader with a higher ballot', () => {
    const a = new TestServer(leases);
    a.receive('b', heartbeat(2));
    expect(a.receive('c', heartbeat(3))).toEqual([['c', makeHeartbeatAck(1, 3)]]);
    expect(a.receive('b', heartbeat(2))).toEqual([['b', { type: 'refused', ballot: 2, promised: 3 }]]);
    expect([answerTo(a, 'b', 5), answerTo(a, 'c', 6)]).toEqual(['refused', 'promise']);
  });

  test('takes no part in elections for one lease duration after a restart or device sleep', () => {
    for (const disturb of [
      (a: TestServer) => a.restart('b', 'c'),
      (a: TestServer) => a.step({ type: 'clockJumped', byMs: 60_000 }),
    ]) {
      const a = new TestServer(leases);
      a.nowMs += 1_000;
      disturb(a);
      expect(a.fireAndSettle('election', 149)).toEqual([]);
      expect(answerTo(a, 'c', 3)).toBe('refused');
      a.nowMs += 1;
      expect(answerTo(a, 'c', 3)).toBe('promise');
    }
  });

  test('grants a lease to an established leader immediately after a restart', () => {
    const a = new TestServer(leases);
    a.restart('b', 'c');
    expect(a.receive('c', heartbeat(3))).toEqual([['c', makeHeartbeatAck(1, 3)]]);
    expect([answerTo(a, 'b', 5), answerTo(a, 'c', 6)]).toEqual(['refused', 'promise']);
  });

  test('keeps following its leader when the link to a different node fails', () => {
    const a = new TestServer({ leaseReads: false });
    a.receive('b', heartbeat(2));
    a.step({ type: 'peerDown', peer: 'c' });
    expect(answerTo(a, 'c', 3)).toBe('refused');
  });

  test('stops rejecting candidates when the leader’s link fails, if lease reads are off', () => {
    const a = new TestServer({ leaseReads: false });
    a.receive('b', heartbeat(2));
    a.step({ type: 'peerDown', peer: 'b' });
    expect(answerTo(a, 'c', 3)).toBe('promise');
  });
});

describe('leases when clocks change', () => {
  const slowHeartbeat: MultiPaxosMessage = {
    type: 'heartbeat',
    ballot: 2,
    chosenIndex: 0,
    round: 1,
    speed: { factor: 0.25, version: 1 },
  };

  test('a paused leader does not serve reads under its lease', () => {
    const a = leading();
    a.receive('b', makeHeartbeatAck(1));
    a.step({ type: 'speedChanged', speed: 1, isPaused: true });
    expect(servesReadLocally(a, 0)).toBe(false);
  });

  test.each([false, true])(
    'an acceptor honours the lease of a slow leader for longer (restarted: %s)',
    (isRestarted) => {
      const a = new TestServer(leases);
      a.receive('b', slowHeartbeat);
      if (isRestarted) a.restart('b', 'c');
      a.nowMs += 599;
      expect(answerTo(a, 'c', 3)).not.toBe('promise');
      a.nowMs += 1;
      expect(answerTo(a, 'c', 3)).toBe('promise');
    },
  );

  test('a new leader discards the clock speed of its predecessor', () => {
    const a = new TestServer(leases);
    a.receive('b', slowHeartbeat);
    a.fireAndSettle('election', 600);
    a.receive('c', makePromiseMessage(4));
    expect(a.state.leaderSpeed).toMatchObject({ epoch: 4, factor: 1 });
  });

  test('an acceptor whose clock resumes restarts its election timer, but grants no new lease', () => {
    const a = new TestServer(leases);
    a.nowMs += 150;
    expect(a.step({ type: 'clockJumped', byMs: 0 })).toMatchObject([{ type: 'setTimer', timer: 'election' }]);
    expect(answerTo(a, 'c', 3)).toBe('promise');
    expect(new TestServer({ leaseReads: false }).step({ type: 'clockJumped', byMs: 0 })).toEqual([]);
  });
});

test('without lease reads, a server starts a ballot when its timer is fired just after a heartbeat', () => {
  const a = new TestServer({ leaseReads: false });
  a.receive('b', heartbeat(2));
  a.fireAndSettle('election', 1);
  expect(summarizeMultiPaxosState(a.state)).toMatchObject({
    firstIndex: 1,
    votes: { a: 'yes' },
    votesNeeded: 2,
  });
});

test('the observation shows the lease that a leader holds and the one that an acceptor has granted', () => {
  const [leader, acceptor] = [leading(), new TestServer(leases)];
  leader.receive('b', makeHeartbeatAck(1));
  acceptor.receive('b', heartbeat(2));
  expect(summarizeMultiPaxosState(leader.state).lease?.heldUntilMs).toBe(leader.nowMs + leaseMs);
  expect(summarizeMultiPaxosState(acceptor.state).lease).toEqual({
    heldUntilMs: null,
    grantedUntilMs: acceptor.nowMs + 150,
  });
  expect(summarizeMultiPaxosState(new TestServer({ leaseReads: false }).state).lease).toBeUndefined();
});
