import * as v from 'valibot';
import {
  type ClockBound,
  CounterSchema,
  type DiskImage,
  type NodeId,
  type Reign,
  type ReportRule,
  speedMin,
  type WritingStepOf,
} from '../../core/index.js';
import { type Durability, writeHardState } from './durability.js';
import { readByLease } from './reads.js';

export type LeaseOptions = {
  readonly leaseReads: boolean;
  readonly electionTimeoutMinMs: number;
  /** By how much the rates of two nodes' clocks may differ. */
  readonly clockDriftPercent: number;
};

/** What those who grant a lease promise, a minimum election timeout, by its holder's clock: shorter by the drift that is assumed. */
export function leaseMs({ electionTimeoutMinMs, clockDriftPercent }: LeaseOptions): number {
  return electionTimeoutMinMs / (1 + clockDriftPercent / 100);
}

/** Leases alone rest on clocks: one that moves too far lets a server help another to lead while the lease lasts. */
export function leaseBound({ leaseReads, clockDriftPercent }: LeaseOptions): ClockBound | null {
  return leaseReads ? { driftPercent: clockDriftPercent, jumps: false } : null;
}

/** Where there are leases, reports can show that one was believed in for too long. */
export function leaseRules({ leaseReads }: LeaseOptions): readonly ReportRule[] {
  const sentence = 'A read shows all that was committed before it was asked.';
  return leaseReads ? [{ name: 'fresh-reads', sentence, kind: 'fresh-reads', note: readByLease }] : [];
}

/**
 * A lease is one promise with two halves (Raft's dissertation, 6.4.1). Who has heard a leader helps no other to lead for some time. So a leader
 * that a quorum has answered knows for how long nobody else can lead, and reads without a round until then. This is the holder's half.
 */
export type Lease = {
  /** By this node's clock; 0 for none. */
  until: number;
  isForgone: boolean;
  /** Rounds that no quorum has answered yet, and when they began: leases count from there. */
  readonly rounds: { readonly round: number; readonly sentAt: number }[];
};

/** Rounds without a quorum's answer that are remembered: a leader that misses so many steps down long before. */
const roundsMax = 64;

export function createLease(): Lease {
  return { until: 0, isForgone: false, rounds: [] };
}

/** A round begins, and the time counts from here, before anything is sent. */
export function timeRound({ rounds }: Lease, round: number, now: number): void {
  rounds.push({ round, sentAt: now });
  if (rounds.length > roundsMax) rounds.shift();
}

/** A quorum has answered the rounds up to `confirmed`. It helps nobody else for `leaseMs` after it heard them, by this node's clock. */
export function extendLease(lease: Lease, confirmed: number, leaseMs: number): void {
  let done = 0;
  for (const { round, sentAt } of lease.rounds) {
    if (round > confirmed) break;
    done += 1;
    lease.until = Math.max(lease.until, sentAt + leaseMs);
  }
  lease.rounds.splice(0, done);
}

export function holdsLease({ until, isForgone }: Lease, now: number): boolean {
  return !isForgone && now < until;
}

/** Rounds under way no longer count for a lease; those that begin later do. */
export function endLease(lease: Lease): void {
  lease.until = 0;
  lease.rounds.length = 0;
}

/** Gives leases up for as long as it leads: another server may have itself elected at any time. */
export function forgoLease(lease: Lease): void {
  endLease(lease);
  lease.isForgone = true;
}

/** The granters' half: until then, by its own clock, a server helps nobody but `holder` to lead; null stands for nobody at all. */
export type Guard = { readonly holder: NodeId | null; readonly until: number };

export const noGuard: Guard = { holder: null, until: 0 };

/** The speed of a server's clock as a fraction of real time. `version` counts its changes, so that receivers can order them. */
export type Speed = { readonly factor: number; readonly version: number };

/** The speed that the leader of `epoch` (a term or ballot) announced. */
type LeaderSpeed = Speed & { readonly epoch: Reign };

const initialSpeed: Speed = { factor: 1, version: 0 };

export const speedSchema = v.strictObject({
  factor: v.pipe(v.number(), v.minValue(speedMin), v.maxValue(1)),
  version: CounterSchema,
});

const leaderSpeedSchema = v.strictObject({ ...speedSchema.entries, epoch: CounterSchema });

export const leaderSpeedKey = 'leaderSpeed';

/** The lease state of a server in any role. README.md explains why it is safe across speed changes and pauses. */
export type LeaseState = {
  guard: Guard;
  speed: Speed;
  isPaused: boolean;
  /** The newest speed announced by a leader. Persistent, because grants outlive a restart. */
  leaderSpeed: LeaderSpeed;
};

export function createLeaseState(): LeaseState {
  return { guard: noGuard, speed: initialSpeed, isPaused: false, leaderSpeed: { ...initialSpeed, epoch: 0 } };
}

type Server = LeaseState & { readonly options: LeaseOptions };
type Step<Message> = WritingStepOf<Server & { readonly durability: Durability }, Message>;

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
  const { guard, speed } = server;
  server.isPaused = isPaused;
  if (factor === speed.factor) return;
  const remaining = (guard.until - now) / grantMs(server);
  server.speed = { factor, version: speed.version + 1 };
  if (remaining > 0) server.guard = { ...guard, until: now + remaining * grantMs(server) };
}

/**
 * Records the speed in a message from the leader of `epoch`, unless a newer one is known. Call it before `grantLease`, and send the reply with
 * `promise`, which waits for the write. A new leader calls it without a speed: all earlier leases have expired by then.
 */
export function recordLeaderSpeed<Message>(step: Step<Message>, epoch: Reign, speed = initialSpeed): void {
  const { state } = step;
  const known = state.leaderSpeed;
  const isNewer = epoch === known.epoch ? speed.version > known.version : epoch > known.epoch;
  if (!state.options.leaseReads || !isNewer) return;
  state.leaderSpeed = { ...speed, epoch };
  // A restarted server assumes real time, so a cluster that never slows down needs no write.
  if (speed.factor < 1 || known.factor < 1) writeHardState(step, leaderSpeedKey, state.leaderSpeed);
}

/** Restores what `recordLeaderSpeed` wrote. Throws if the stored value is malformed. */
export function recoverLeaderSpeed(server: LeaseState, { values }: DiskImage): void {
  const stored = values[leaderSpeedKey];
  if (stored !== undefined) server.leaderSpeed = v.parse(leaderSpeedSchema, stored);
}

/** Grants or renews a lease. There is no separate message for this: every reply to a leader is a grant. */
export function grantLease(server: Server, now: number, holder: NodeId | null): void {
  server.guard = { holder, until: now + grantMs(server) };
}

/** Waits out a whole grant after a restart or a sleep, when the server cannot know how much of its last one remains. */
export function waitOutLease(server: Server, now: number, holder: NodeId | null): void {
  if (server.options.leaseReads) grantLease(server, now, holder);
}

export function isGuardedFrom(candidate: NodeId, { holder, until }: Guard, now: number): boolean {
  return holder !== candidate && now < until;
}
