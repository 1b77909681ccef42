import * as v from 'valibot';
import { type DurabilityTracker, writeHardState } from '../../common/log/index.js';
import {
  type ClockAssumptions,
  CounterSchema,
  type DiskContents,
  type DiskWritingStepContext,
  type Epoch,
  minClusterSpeed,
  type NodeId,
} from '../../core/index.js';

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
export function computeLeaseDurationMs({ electionTimeoutMinMs, clockDriftPercent }: LeaseOptions): number {
  return electionTimeoutMinMs / (1 + clockDriftPercent / 100);
}

/** Returns the limits on clock error that lease reads rely on for safety, or null if lease reads are off. */
export function getLeaseClockAssumptions({
  leaseReads,
  clockDriftPercent,
}: LeaseOptions): ClockAssumptions | null {
  return leaseReads ? { driftPercent: clockDriftPercent, jumps: false } : null;
}

/**
 * The leader's side of a read lease (Raft dissertation, section 6.4.1). A follower that replies to the leader
 * promises not to help elect another for some time. Once a quorum has replied, the leader can serve reads
 * locally until that time ends.
 */
export type Lease = {
  /** The expiry time on this node's clock, or 0 if there is no lease. */
  until: number;
  /**
   * The heartbeat rounds that a quorum has not yet acknowledged, each with the time at which it was sent.
   * Once a round is acknowledged, the lease is measured from that time.
   */
  readonly rounds: { readonly round: number; readonly sentAt: number }[];
};

/** Maximum number of unacknowledged rounds to track. A leader steps down long before it misses this many. */
const maxPendingRounds = 64;

export function createLease(): Lease {
  return { until: 0, rounds: [] };
}

/** Records the start time of a heartbeat round. Call it before the round's messages are sent. */
export function recordHeartbeatRoundStart({ rounds }: Lease, round: number, now: number): void {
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

export function holdsLease({ until }: Lease, now: number): boolean {
  return now < until;
}

/** Ends the current lease and discards the pending rounds. Only rounds that start later can renew it. */
export function endLease(lease: Lease): void {
  lease.until = 0;
  lease.rounds.length = 0;
}

/**
 * A follower's promise to help elect no node other than `holder`, which makes the leader's lease safe. It
 * lasts until the time `until` on the follower's clock. A null `holder` blocks every candidate.
 */
export type LeaseGrant = { readonly holder: NodeId | null; readonly until: number };

export const noLeaseGrant: LeaseGrant = { holder: null, until: 0 };

/**
 * The speed of a server's clock as a fraction of real time. `version` counts its changes, so that receivers
 * can order them.
 */
export type ClockSpeed = { readonly factor: number; readonly version: number };

/** The clock speed that the leader of `epoch` (a ballot) announced. */
type LeaderSpeed = ClockSpeed & { readonly epoch: Epoch };

const initialSpeed: ClockSpeed = { factor: 1, version: 0 };

export const clockSpeedSchema = v.strictObject({
  factor: v.pipe(v.number(), v.minValue(minClusterSpeed), v.maxValue(1)),
  version: CounterSchema,
});

const leaderSpeedSchema = v.strictObject({ ...clockSpeedSchema.entries, epoch: CounterSchema });

export const leaderSpeedStorageKey = 'leaderSpeed';

/**
 * The state that every server, leader or follower, keeps for leader leases. ../README.md explains why leases
 * stay safe when the user slows or pauses a clock.
 */
export type LeaseState = {
  grant: LeaseGrant;
  speed: ClockSpeed;
  isPaused: boolean;
  /**
   * The latest clock speed that a leader has announced. It determines how long this server must honour the
   * leader's lease. It is persisted, because the lease outlasts a restart.
   */
  leaderSpeed: LeaderSpeed;
};

export function createLeaseState(): LeaseState {
  return {
    grant: noLeaseGrant,
    speed: initialSpeed,
    isPaused: false,
    leaderSpeed: { ...initialSpeed, epoch: 0 },
  };
}

type Server = LeaseState & { readonly options: LeaseOptions };
type Step<Message> = DiskWritingStepContext<Server & { readonly durability: DurabilityTracker }, Message>;

/**
 * Returns whether a leader may serve a read locally under its lease. A paused leader may not, because its
 * stopped clock cannot show that the lease has expired.
 */
export function canReadByLease({ options, isPaused }: Server, lease: Lease, now: number): boolean {
  return options.leaseReads && !isPaused && holdsLease(lease, now);
}

/**
 * Returns the `speed` field with which a leader announces its clock speed in heartbeats. The field is omitted
 * if the leader's clock has only ever run at normal speed.
 */
export function getClockSpeedAnnouncement({ speed }: LeaseState): { readonly speed?: ClockSpeed } {
  return speed.version === 0 ? {} : { speed };
}

/**
 * Returns how long this server must honour the leader's lease, in ms on its own clock. It is the minimum
 * election timeout, lengthened if the leader's clock runs slower.
 */
function grantMs({ options, speed, leaderSpeed }: Server): number {
  return options.electionTimeoutMinMs * Math.max(1, speed.factor / leaderSpeed.factor);
}

/**
 * Records a change of this server's clock speed. It rescales the time left on any lease granted to a leader,
 * so that speeding up does not end that lease early.
 */
export function changeClockSpeed(server: Server, now: number, factor: number, isPaused: boolean): void {
  const { grant, speed } = server;
  server.isPaused = isPaused;
  if (factor === speed.factor) return;
  const remaining = (grant.until - now) / grantMs(server);
  server.speed = { factor, version: speed.version + 1 };
  if (remaining > 0) server.grant = { ...grant, until: now + remaining * grantMs(server) };
}

/**
 * Persists the clock speed that a leader has announced, unless a newer one is known. A new leader calls it
 * without a speed, which resets the speed to normal.
 *
 * Call it before `grantLease`, and reply with `sendWhenDurable` so that the reply waits for the write.
 */
export function recordLeaderClockSpeed<Message>(
  step: Step<Message>,
  epoch: Epoch,
  speed = initialSpeed,
): void {
  const { state } = step;
  const known = state.leaderSpeed;
  const isNewer = epoch === known.epoch ? speed.version > known.version : epoch > known.epoch;
  if (!state.options.leaseReads || !isNewer) return;
  state.leaderSpeed = { ...speed, epoch };
  // A restarted server assumes real time, so a cluster that never slows down needs no write.
  if (speed.factor < 1 || known.factor < 1) writeHardState(step, leaderSpeedStorageKey, state.leaderSpeed);
}

/** Restores the leader's last announced clock speed from disk. Throws if the stored value is malformed. */
export function recoverLeaderClockSpeed(server: LeaseState, { values }: DiskContents): void {
  const stored = values[leaderSpeedStorageKey];
  if (stored !== undefined) server.leaderSpeed = v.parse(leaderSpeedSchema, stored);
}

/**
 * Records this server's promise not to help elect anyone but `holder` for one lease duration. There is no
 * separate message for this: every reply to a leader implies the promise.
 */
export function grantLease(server: Server, now: number, holder: NodeId | null): void {
  server.grant = { holder, until: now + grantMs(server) };
}

/**
 * Stops this server from helping to elect anyone but `holder` for one full lease duration. It is used after a
 * restart or a device sleep, when the server cannot know how much remains of the last lease that it granted.
 */
export function blockElectionsForLeaseDuration(server: Server, now: number, holder: NodeId | null): void {
  if (server.options.leaseReads) grantLease(server, now, holder);
}

export function isCandidateBlockedByLease(
  candidate: NodeId,
  { holder, until }: LeaseGrant,
  now: number,
): boolean {
  return holder !== candidate && now < until;
}
