import * as v from 'valibot';
import {
  type ClockAssumptions,
  CounterSchema,
  type DiskContents,
  type Epoch,
  minSpeed,
  type NodeId,
  type TraceInvariant,
  type WritingStepContext,
} from '../../core/index.js';
import { type Durability, writeHardState } from './durability.js';
import { leaseReadNote } from './reads.js';

export type LeaseOptions = {
  readonly leaseReads: boolean;
  readonly electionTimeoutMinMs: number;
  /** Maximum difference between the rates of two nodes' clocks, in per cent. */
  readonly clockDriftPercent: number;
};

/**
 * Returns the duration of a lease on the leader's clock: the minimum election timeout, shortened to allow for
 * clock drift.
 */
export function leaseMs({ electionTimeoutMinMs, clockDriftPercent }: LeaseOptions): number {
  return electionTimeoutMinMs / (1 + clockDriftPercent / 100);
}

/**
 * Returns the clock assumptions of lease reads, or null if they are off. A follower whose clock runs too fast
 * could help elect a new leader while the old lease is still valid.
 */
export function leaseClockAssumptions({
  leaseReads,
  clockDriftPercent,
}: LeaseOptions): ClockAssumptions | null {
  return leaseReads ? { driftPercent: clockDriftPercent, jumps: false } : null;
}

/** Returns the trace invariant that detects stale lease reads, or an empty list if lease reads are off. */
export function leaseInvariants({ leaseReads }: LeaseOptions): readonly TraceInvariant[] {
  const description = 'A read reflects every write that was committed before the read began.';
  return leaseReads ? [{ name: 'fresh-reads', description, kind: 'fresh-reads', note: leaseReadNote }] : [];
}

/**
 * The leader's side of a read lease (Raft dissertation, section 6.4.1). A follower that replies to the leader
 * promises not to help elect another for some time. Once a quorum has replied, the leader can serve reads
 * locally until that time ends.
 */
export type Lease = {
  /** The expiry time on this node's clock, or 0 if there is no lease. */
  until: number;
  isDisabled: boolean;
  /**
   * Heartbeat rounds that a quorum has not yet acknowledged, with the start times from which a lease is
   * measured.
   */
  readonly rounds: { readonly round: number; readonly sentAt: number }[];
};

/** Maximum number of unacknowledged rounds to track. A leader steps down long before it misses this many. */
const maxPendingRounds = 64;

export function createLease(): Lease {
  return { until: 0, isDisabled: false, rounds: [] };
}

/** Records the start time of a heartbeat round. Call it before the round's messages are sent. */
export function recordRoundStart({ rounds }: Lease, round: number, now: number): void {
  rounds.push({ round, sentAt: now });
  if (rounds.length > maxPendingRounds) rounds.shift();
}

/**
 * Extends the lease after a quorum has acknowledged all rounds up to `confirmed`. The lease lasts `leaseMs`
 * from the start of the latest such round.
 */
export function extendLease(lease: Lease, confirmed: number, leaseMs: number): void {
  let done = 0;
  for (const { round, sentAt } of lease.rounds) {
    if (round > confirmed) break;
    done += 1;
    lease.until = Math.max(lease.until, sentAt + leaseMs);
  }
  lease.rounds.splice(0, done);
}

export function holdsLease({ until, isDisabled }: Lease, now: number): boolean {
  return !isDisabled && now < until;
}

/** Ends the current lease and discards the pending rounds. Only rounds that start later can renew it. */
export function endLease(lease: Lease): void {
  lease.until = 0;
  lease.rounds.length = 0;
}

/**
 * Disables the lease for the rest of this leadership, because another server may now be elected at any time.
 */
export function disableLease(lease: Lease): void {
  endLease(lease);
  lease.isDisabled = true;
}

/**
 * The follower's side of a lease. Until `until` on its own clock, the server helps elect no node other than
 * `holder`. A null `holder` blocks every candidate.
 */
export type LeaseGrant = { readonly holder: NodeId | null; readonly until: number };

export const noGrant: LeaseGrant = { holder: null, until: 0 };

/** The speed of a server's clock as a fraction of real time. `version` counts its changes, so that receivers can order them. */
export type Speed = { readonly factor: number; readonly version: number };

/** The speed that the leader of `epoch` (a term or ballot) announced. */
type LeaderSpeed = Speed & { readonly epoch: Epoch };

const initialSpeed: Speed = { factor: 1, version: 0 };

export const speedSchema = v.strictObject({
  factor: v.pipe(v.number(), v.minValue(minSpeed), v.maxValue(1)),
  version: CounterSchema,
});

const leaderSpeedSchema = v.strictObject({ ...speedSchema.entries, epoch: CounterSchema });

export const leaderSpeedKey = 'leaderSpeed';

/** The lease state of a server in any role. README.md explains why it is safe across speed changes and pauses. */
export type LeaseState = {
  grant: LeaseGrant;
  speed: Speed;
  isPaused: boolean;
  /** The newest speed announced by a leader. Persistent, because grants outlive a restart. */
  leaderSpeed: LeaderSpeed;
};

export function createLeaseState(): LeaseState {
  return { grant: noGrant, speed: initialSpeed, isPaused: false, leaderSpeed: { ...initialSpeed, epoch: 0 } };
}

type Server = LeaseState & { readonly options: LeaseOptions };
type Step<Message> = WritingStepContext<Server & { readonly durability: Durability }, Message>;

/** Returns whether a leader may serve a read locally. A paused leader may not: its lease expires in real time while its clock is stopped. */
export function canReadByLease({ options, isPaused }: Server, lease: Lease, now: number): boolean {
  return options.leaseReads && !isPaused && holdsLease(lease, now);
}

/** Returns the `speed` field of a message that renews a lease. It is omitted as long as the leader has only run in real time. */
export function announceSpeed({ speed }: LeaseState): { readonly speed?: Speed } {
  return speed.version === 0 ? {} : { speed };
}

/** Returns the length of a grant on this server's clock: a minimum election timeout at the leader's speed or its own, whichever is slower. */
function grantMs({ options, speed, leaderSpeed }: Server): number {
  return options.electionTimeoutMinMs * Math.max(1, speed.factor / leaderSpeed.factor);
}

/** Applies a change of this server's own speed. The same fraction of a running grant remains, so speeding up does not cut it short. */
export function changeSpeed(server: Server, now: number, factor: number, isPaused: boolean): void {
  const { grant, speed } = server;
  server.isPaused = isPaused;
  if (factor === speed.factor) return;
  const remaining = (grant.until - now) / grantMs(server);
  server.speed = { factor, version: speed.version + 1 };
  if (remaining > 0) server.grant = { ...grant, until: now + remaining * grantMs(server) };
}

/**
 * Records the speed in a message from the leader of `epoch`, unless a newer one is known. Call it before
 * `grantLease`, and send the reply with `sendWhenDurable`, which waits for the write. A new leader calls it
 * without a speed: all earlier leases have expired by then.
 */
export function recordLeaderSpeed<Message>(step: Step<Message>, epoch: Epoch, speed = initialSpeed): void {
  const { state } = step;
  const known = state.leaderSpeed;
  const isNewer = epoch === known.epoch ? speed.version > known.version : epoch > known.epoch;
  if (!state.options.leaseReads || !isNewer) return;
  state.leaderSpeed = { ...speed, epoch };
  // A restarted server assumes real time, so a cluster that never slows down needs no write.
  if (speed.factor < 1 || known.factor < 1) writeHardState(step, leaderSpeedKey, state.leaderSpeed);
}

/** Restores what `recordLeaderSpeed` wrote. Throws if the stored value is malformed. */
export function recoverLeaderSpeed(server: LeaseState, { values }: DiskContents): void {
  const stored = values[leaderSpeedKey];
  if (stored !== undefined) server.leaderSpeed = v.parse(leaderSpeedSchema, stored);
}

/** Grants or renews a lease. There is no separate message for this: every reply to a leader is a grant. */
export function grantLease(server: Server, now: number, holder: NodeId | null): void {
  server.grant = { holder, until: now + grantMs(server) };
}

/** Waits out a whole grant after a restart or a sleep, when the server cannot know how much of its last one remains. */
export function waitOutLease(server: Server, now: number, holder: NodeId | null): void {
  if (server.options.leaseReads) grantLease(server, now, holder);
}

export function isBlockedByGrant(candidate: NodeId, { holder, until }: LeaseGrant, now: number): boolean {
  return holder !== candidate && now < until;
}
