import { getLeaseInvariants } from '@quorate/checkers/common/invariants.js';
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { createDurabilityTracker, leaseReadTraceCode } from '../../common/log/index.js';
import { type DiskContents, type Effect, emptyDisk } from '../../core/index.js';
import {
  blockElectionsForLeaseDuration,
  type ClockSpeed,
  canReadByLease,
  changeClockSpeed,
  clockSpeedSchema,
  computeLeaseDurationMs,
  createLease,
  createLeaseState,
  endLease,
  extendLease,
  getClockSpeedAnnouncement,
  getLeaseClockAssumptions,
  grantLease,
  holdsLease,
  isCandidateBlockedByLease,
  type LeaseOptions,
  recordHeartbeatRoundStart,
  recordLeaderClockSpeed,
  recoverLeaderClockSpeed,
} from '../extensions/lease.js';

test('a leader’s lease starts when the latest heartbeat that a quorum acknowledged was sent', () => {
  const lease = createLease();
  recordHeartbeatRoundStart(lease, 1, 100);
  recordHeartbeatRoundStart(lease, 2, 150);
  recordHeartbeatRoundStart(lease, 3, 200);
  extendLease(lease, 2, 80);
  expect(holdsLease(lease, 229)).toBe(true);
  expect(holdsLease(lease, 230)).toBe(false);
});

test('a lease that was ended is renewed only by a heartbeat sent afterwards', () => {
  const lease = createLease();
  recordHeartbeatRoundStart(lease, 1, 100);
  endLease(lease);
  extendLease(lease, 1, 80);
  expect(holdsLease(lease, 101)).toBe(false);
  recordHeartbeatRoundStart(lease, 2, 110);
  extendLease(lease, 2, 80);
  expect(holdsLease(lease, 120)).toBe(true);
});

test('a lease tracks only the 64 newest heartbeat rounds that a quorum has not acknowledged', () => {
  const lease = createLease();
  for (let round = 1; round <= 70; round++) recordHeartbeatRoundStart(lease, round, round);
  extendLease(lease, 6, 80);
  expect(holdsLease(lease, 0)).toBe(false);
  extendLease(lease, 7, 80);
  expect(lease.until).toBe(87);
  expect(lease.rounds).toHaveLength(63);
});

const options: LeaseOptions = { leaseReads: true, electionTimeoutMinMs: 150, clockDriftPercent: 25 };

test('a leader’s lease is shorter than the election timeout, to allow for clock drift', () => {
  expect(computeLeaseDurationMs(options)).toBe(120);
});

test('the stale-read check and the clock drift assumption apply only when lease reads are on', () => {
  expect(getLeaseClockAssumptions(options)).toEqual({ driftPercent: 25, jumps: false });
  expect(getLeaseInvariants(options)).toMatchObject([{ kind: 'fresh-reads', note: leaseReadTraceCode }]);
  expect(getLeaseClockAssumptions({ ...options, leaseReads: false })).toBeNull();
  expect(getLeaseInvariants({ ...options, leaseReads: false })).toEqual([]);
});

const createServer = (leaseReads = true) => ({
  ...createLeaseState(),
  options: { ...options, leaseReads },
  durability: createDurabilityTracker(),
});
type Server = ReturnType<typeof createServer>;

/** Handles a leader's message at time 0, and returns the values written to disk. */
function receive(state: Server, epoch: number, speed?: ClockSpeed): DiskContents['values'] {
  const effects: Effect<never>[] = [];
  recordLeaderClockSpeed({ state, now: 0, effects, ops: null }, epoch, speed);
  grantLease(state, 0, 'leader');
  const ops = effects.flatMap((effect) => (effect.type === 'persist' ? effect.ops : []));
  return Object.fromEntries(ops.flatMap((op) => (op.kind === 'set' ? [[op.key, op.value]] : [])));
}

const quarter: ClockSpeed = { factor: 1 / 4, version: 1 };

describe('a leader', () => {
  test('serves reads locally only while it is running and holds a valid lease', () => {
    const lease = { ...createLease(), until: 100 };
    const server = createServer();
    expect([99, 100].map((now) => canReadByLease(server, lease, now))).toEqual([true, false]);
    expect(canReadByLease(createServer(false), lease, 0)).toBe(false);
    changeClockSpeed(server, 0, 1, true);
    expect(canReadByLease(server, lease, 0)).toBe(false);
  });

  test('announces each change of its clock speed with a new version number', () => {
    const server = createServer();
    const announced = [1, 1 / 4, 1 / 4, 1].map((factor) => {
      changeClockSpeed(server, 0, factor, false);
      return getClockSpeedAnnouncement(server);
    });
    expect(announced).toEqual([
      {},
      { speed: quarter },
      { speed: quarter },
      { speed: { factor: 1, version: 2 } },
    ]);
  });

  test.each([0, 1 / 1001, 2])('cannot announce the out-of-range clock speed %d', (factor) => {
    expect(v.is(clockSpeedSchema, { factor, version: 1 })).toBe(false);
  });
});

describe('a follower’s lease grant (its promise not to help elect another leader)', () => {
  test('blocks every candidate except the lease holder until it expires', () => {
    const server = createServer();
    expect(isCandidateBlockedByLease('other', server.grant, 0)).toBe(false);
    receive(server, 1);
    expect([149, 150].map((now) => isCandidateBlockedByLease('other', server.grant, now))).toEqual([
      true,
      false,
    ]);
    expect(isCandidateBlockedByLease('leader', server.grant, 0)).toBe(false);
  });

  test.each([
    [1, 600],
    [1 / 2, 300],
    [1 / 4, 150],
    [1 / 8, 150],
  ])('at clock speed %d, with the leader at speed 1/4, lasts %d ms', (factor, ms) => {
    const server = createServer();
    changeClockSpeed(server, 0, factor, false);
    receive(server, 1, quarter);
    expect(server.grant.until).toBe(ms);
  });

  test('keeps the same fraction of its duration left when the clock speed changes', () => {
    const server = createServer();
    changeClockSpeed(server, 0, 1 / 4, false);
    receive(server, 1, quarter);
    changeClockSpeed(server, 75, 1, false);
    expect(server.grant).toEqual({ holder: 'leader', until: 375 });
    changeClockSpeed(server, 225, 1 / 2, false);
    expect(server.grant.until).toBe(300);
    changeClockSpeed(server, 400, 1 / 4, false);
    expect(server.grant.until).toBe(300);
  });

  test.each([
    ['an older version', 2, 4, 600],
    ['the same version', 2, 5, 600],
    ['an older epoch', 1, 6, 600],
    ['a newer version', 2, 6, 150],
    ['a newer epoch', 3, 0, 150],
  ])(
    'uses the leader’s newest clock speed when a speed announcement arrives with %s',
    (_, epoch, version, ms) => {
      const server = createServer();
      receive(server, 2, { ...quarter, version: 5 });
      receive(server, epoch, { factor: 1, version });
      expect(server.grant.until).toBe(ms);
    },
  );

  test('is assumed to still be in force after a restart', () => {
    const server = createServer();
    const waitedMs = (values: DiskContents['values']): number => {
      const restarted = createServer();
      recoverLeaderClockSpeed(restarted, { ...emptyDisk, values });
      blockElectionsForLeaseDuration(restarted, 0, null);
      return restarted.grant.until;
    };
    expect(waitedMs({})).toBe(150);
    expect(waitedMs(receive(server, 1, quarter))).toBe(600);
    expect(receive(server, 1, quarter)).toEqual({});
    const values = receive(server, 1, { factor: 1, version: 2 });
    expect(values).toEqual({ leaderSpeed: { epoch: 1, factor: 1, version: 2 } });
    expect(waitedMs(values)).toBe(150);
  });

  test('needs no disk write while the leader’s clock runs at normal speed', () => {
    expect(receive(createServer(), 1)).toEqual({});
  });

  test('does not delay elections after a restart when lease reads are off', () => {
    const server = createServer(false);
    blockElectionsForLeaseDuration(server, 0, null);
    expect(server.grant.until).toBe(0);
    expect(receive(server, 1, quarter)).toEqual({});
    expect(server.grant.until).toBe(150);
  });
});
