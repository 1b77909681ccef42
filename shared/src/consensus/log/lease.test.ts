import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { type DiskContents, type Effect, emptyDisk } from '../../core/index.js';
import {
  announceSpeed,
  canReadByLease,
  changeSpeed,
  createDurability,
  createLease,
  createLeaseState,
  disableLease,
  endLease,
  extendLease,
  grantLease,
  holdsLease,
  isBlockedByGrant,
  type LeaseOptions,
  leaseClockAssumptions,
  leaseInvariants,
  leaseMs,
  leaseReadNote,
  recordLeaderSpeed,
  recordRoundStart,
  recoverLeaderSpeed,
  type Speed,
  speedSchema,
  waitOutLease,
} from './index.js';

test('measures a lease from the start of the latest round that a quorum has acknowledged', () => {
  const lease = createLease();
  recordRoundStart(lease, 1, 100);
  recordRoundStart(lease, 2, 150);
  recordRoundStart(lease, 3, 200);
  extendLease(lease, 2, 80);
  expect(holdsLease(lease, 229)).toBe(true);
  expect(holdsLease(lease, 230)).toBe(false);
});

test('renews an ended lease only with a later round, and never renews a disabled lease', () => {
  const lease = createLease();
  recordRoundStart(lease, 1, 100);
  endLease(lease);
  extendLease(lease, 1, 80);
  expect(holdsLease(lease, 101)).toBe(false);
  recordRoundStart(lease, 2, 110);
  extendLease(lease, 2, 80);
  expect(holdsLease(lease, 120)).toBe(true);
  disableLease(lease);
  recordRoundStart(lease, 3, 130);
  extendLease(lease, 3, 80);
  expect(holdsLease(lease, 140)).toBe(false);
});

test('remembers the 64 newest unanswered rounds, and drops those that a quorum has answered', () => {
  const lease = createLease();
  for (let round = 1; round <= 70; round++) recordRoundStart(lease, round, round);
  extendLease(lease, 6, 80);
  expect(holdsLease(lease, 0)).toBe(false);
  extendLease(lease, 7, 80);
  expect(lease.until).toBe(87);
  expect(lease.rounds).toHaveLength(63);
});

const options: LeaseOptions = { leaseReads: true, electionTimeoutMinMs: 150, clockDriftPercent: 25 };

test('a lease is shorter than a grant by the drift bound', () => {
  expect(leaseMs(options)).toBe(120);
});

test('declares a clock bound and the fresh-reads invariant only when lease reads are on', () => {
  expect(leaseClockAssumptions(options)).toEqual({ driftPercent: 25, jumps: false });
  expect(leaseInvariants(options)).toMatchObject([{ kind: 'fresh-reads', note: leaseReadNote }]);
  expect(leaseClockAssumptions({ ...options, leaseReads: false })).toBeNull();
  expect(leaseInvariants({ ...options, leaseReads: false })).toEqual([]);
});

const createServer = (leaseReads = true) => ({
  ...createLeaseState(),
  options: { ...options, leaseReads },
  durability: createDurability(),
});
type Server = ReturnType<typeof createServer>;

/** Handles a leader's message at time 0, and returns the values written to disk. */
function receive(state: Server, epoch: number, speed?: Speed): DiskContents['values'] {
  const effects: Effect<never>[] = [];
  recordLeaderSpeed({ state, now: 0, effects, ops: null }, epoch, speed);
  grantLease(state, 0, 'leader');
  const ops = effects.flatMap((effect) => (effect.type === 'persist' ? effect.ops : []));
  return Object.fromEntries(ops.flatMap((op) => (op.kind === 'set' ? [[op.key, op.value]] : [])));
}

const quarter: Speed = { factor: 1 / 4, version: 1 };

describe('a leader', () => {
  test('reads by lease only with lease reads on, before the lease expires, and while not paused', () => {
    const lease = { ...createLease(), until: 100 };
    const server = createServer();
    expect([99, 100].map((now) => canReadByLease(server, lease, now))).toEqual([true, false]);
    expect(canReadByLease(createServer(false), lease, 0)).toBe(false);
    changeSpeed(server, 0, 1, true);
    expect(canReadByLease(server, lease, 0)).toBe(false);
  });

  test('announces its speed from the first change on, with a new version for each change', () => {
    const server = createServer();
    const announced = [1, 1 / 4, 1 / 4, 1].map((factor) => {
      changeSpeed(server, 0, factor, false);
      return announceSpeed(server);
    });
    expect(announced).toEqual([
      {},
      { speed: quarter },
      { speed: quarter },
      { speed: { factor: 1, version: 2 } },
    ]);
  });

  test.each([0, 1 / 1001, 2])('cannot announce speed %d', (factor) => {
    expect(v.is(speedSchema, { factor, version: 1 })).toBe(false);
  });
});

describe('a lease grant', () => {
  test('blocks every candidate but its holder until it expires', () => {
    const server = createServer();
    expect(isBlockedByGrant('other', server.grant, 0)).toBe(false);
    receive(server, 1);
    expect([149, 150].map((now) => isBlockedByGrant('other', server.grant, now))).toEqual([true, false]);
    expect(isBlockedByGrant('leader', server.grant, 0)).toBe(false);
  });

  test.each([
    [1, 600],
    [1 / 2, 300],
    [1 / 4, 150],
    [1 / 8, 150],
  ])('at local speed %d, with the leader at speed 1/4, lasts %d ms', (factor, ms) => {
    const server = createServer();
    changeSpeed(server, 0, factor, false);
    receive(server, 1, quarter);
    expect(server.grant.until).toBe(ms);
  });

  test('keeps its remaining fraction across speed changes, and stays expired once it has expired', () => {
    const server = createServer();
    changeSpeed(server, 0, 1 / 4, false);
    receive(server, 1, quarter);
    changeSpeed(server, 75, 1, false);
    expect(server.grant).toEqual({ holder: 'leader', until: 375 });
    changeSpeed(server, 225, 1 / 2, false);
    expect(server.grant.until).toBe(300);
    changeSpeed(server, 400, 1 / 4, false);
    expect(server.grant.until).toBe(300);
  });

  test.each([
    ['an older version', 2, 4, 600],
    ['the same version', 2, 5, 600],
    ['an older epoch', 1, 6, 600],
    ['a newer version', 2, 6, 150],
    ['a newer epoch', 3, 0, 150],
  ])(
    'uses the newest announced leader speed when full speed is announced with %s',
    (_, epoch, version, ms) => {
      const server = createServer();
      receive(server, 2, { ...quarter, version: 5 });
      receive(server, epoch, { factor: 1, version });
      expect(server.grant.until).toBe(ms);
    },
  );

  test("is waited out at the leader's speed after a restart", () => {
    const server = createServer();
    const waitedMs = (values: DiskContents['values']): number => {
      const restarted = createServer();
      recoverLeaderSpeed(restarted, { ...emptyDisk, values });
      waitOutLease(restarted, 0, null);
      return restarted.grant.until;
    };
    expect(waitedMs({})).toBe(150);
    expect(waitedMs(receive(server, 1, quarter))).toBe(600);
    expect(receive(server, 1, quarter)).toEqual({});
    const values = receive(server, 1, { factor: 1, version: 2 });
    expect(values).toEqual({ leaderSpeed: { epoch: 1, factor: 1, version: 2 } });
    expect(waitedMs(values)).toBe(150);
  });

  test('needs no disk write while the leader runs at full speed', () => {
    expect(receive(createServer(), 1)).toEqual({});
  });

  test("ignores the leader's speed and adds no restart delay when lease reads are off", () => {
    const server = createServer(false);
    waitOutLease(server, 0, null);
    expect(server.grant.until).toBe(0);
    expect(receive(server, 1, quarter)).toEqual({});
    expect(server.grant.until).toBe(150);
  });
});
