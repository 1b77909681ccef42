import {
  type CounterJumpGuard,
  type NodeId,
  type ProcessInit,
  type RandomState,
  seedRandom,
  type WriteId,
} from '../core/index.js';
import type { MemberStatus, MemberStatusReport } from './messages.js';
import type { DetectorOptions } from './options.js';
import { computeIntervalStats, createInitialIntervals, deviationsForPhi, type IntervalStats } from './phi.js';

/**
 * This node's view of one member. Its times are on the local clock, excluding any time for which this node
 * was paused.
 */
export type MemberState = {
  /** The member's status. `confirmed` means that a suspicion was not refuted in time. */
  status: MemberStatus | 'confirmed';
  /** The member's incarnation number, or 0 if no report about it has arrived yet. */
  incarnation: number;
  /** The number of further messages on which this status is to be piggybacked. */
  toSend: number;
  /** The time at which this status was learnt. */
  since: number;
  /** True if this node itself found the member silent or disconnected, as opposed to receiving a report. */
  isOwnSuspicion: boolean;
  /** True if the member is currently reported as suspected to the layers above. */
  isSuspected: boolean;
  /**
   * The round-robin counter's value when this member was last picked to be monitored or retried, or 0 if it
   * never was. The member with the lowest value is picked next (SWIM section 4.3).
   */
  turn: number;
};

/** An indirect probe of one node (SWIM section 3.1). It repeats in rounds until the node responds. */
export type IndirectProbe = {
  readonly startedAt: number;
  /**
   * True if the link to the probed node has closed, so that the node can be suspected without first being
   * silent for a timeout.
   */
  isUrgent: boolean;
  nextRoundAt: number;
  /**
   * The last sequence number used before this probe started. Only responses with higher numbers belong to it.
   */
  readonly after: number;
  /** The nodes that were asked to ping the target in the latest round of this indirect probe. */
  asked: readonly NodeId[];
  /**
   * The nodes that were asked to ping the target, in any round, and reported that they have no link to it.
   */
  readonly refused: NodeId[];
};

/** The heartbeat history of a node that this node pings. */
export type MonitoredPeerState = {
  /** The time at which the peer last responded, directly or to an indirect probe. */
  lastSeenAt: number;
  /** The time of the last heartbeat ACK, or null if the next interval should not be sampled. */
  lastHeartbeatAt: number | null;
  /** The sequence number of the latest acknowledged heartbeat. */
  sequence: number;
  readonly intervals: number[];
  intervalStats: IntervalStats;
  probe: IndirectProbe | null;
};

export type IncarnationNumberReservation = {
  /**
   * The node's current SWIM incarnation number. It is 0 after a start, until a number has been reserved on
   * disk.
   */
  current: number;
  /** The highest incarnation number reserved on disk. After a restart the node uses only higher ones. */
  durableLimit: number;
  /**
   * The disk write in progress that reserves incarnation numbers up to `limit`, or null. The node adopts the
   * number `wanted` once the write completes.
   */
  writing: { readonly limit: number; readonly wanted: number } | null;
  lastWrite: WriteId;
};

export type PauseTrackingState = {
  /** The total time for which this node was paused, by its local clock. */
  sleptMs: number;
  /** The time at which the heartbeat timer is due, or null before it is first set. */
  tickDueAt: number | null;
  /**
   * The earliest time of the next grace period, in which all peers get a fresh timeout because this node was
   * paused.
   */
  graceFrom: number;
};

/** The state of a failure detector, as plain serializable data. */
export type DetectorState = CounterJumpGuard & {
  readonly self: NodeId;
  readonly options: DetectorOptions;
  /**
   * How many standard deviations above the mean heartbeat interval a silence must last to trigger an indirect
   * probe. `suspectDeviations` is the same for a suspicion.
   */
  readonly probeDeviations: number;
  readonly suspectDeviations: number;
  readonly random: RandomState;
  readonly incarnation: IncarnationNumberReservation;
  readonly awake: PauseTrackingState;
  readonly members: { [node: NodeId]: MemberState };
  readonly watches: { [node: NodeId]: MonitoredPeerState };
  /** The confirmed-failed nodes that are pinged periodically in case they return. */
  retried: NodeId[];
  /** The members whose status is still to be piggybacked, in the order in which it was learnt. */
  pendingUpdates: NodeId[];
  /** The peers that this node is currently connected to. */
  readonly linked: { [node: NodeId]: true };
  sequence: number;
  ticks: number;
  turns: number;
  rotateAt: number;
};

export function createDetectorState({
  self,
  voters,
  options,
  seed,
}: ProcessInit<DetectorOptions>): DetectorState {
  const others = voters.filter((node) => node !== self);
  return {
    self,
    rejectedJumps: 0,
    options,
    probeDeviations: deviationsForPhi(options.probePhiTenths),
    suspectDeviations: deviationsForPhi(options.suspectPhiTenths),
    random: seedRandom(seed, 'detector'),
    incarnation: { current: 0, durableLimit: 0, writing: null, lastWrite: 0 },
    awake: { sleptMs: 0, tickDueAt: null, graceFrom: 0 },
    members: Object.fromEntries(others.map((node) => [node, createMember()])),
    watches: {},
    retried: [],
    pendingUpdates: [],
    linked: {},
    sequence: 0,
    ticks: 0,
    turns: 0,
    rotateAt: 0,
  };
}

/** Creates a member that is assumed to be alive. */
export function createMember(): MemberState {
  return {
    status: 'alive',
    incarnation: 0,
    toSend: 0,
    since: 0,
    isOwnSuspicion: false,
    isSuspected: false,
    turn: 0,
  };
}

export function createMonitoredPeer(at: number, options: DetectorOptions): MonitoredPeerState {
  const intervals = createInitialIntervals(options);
  const intervalStats = computeIntervalStats(intervals, options);
  return { lastSeenAt: at, lastHeartbeatAt: null, sequence: 0, intervals, intervalStats, probe: null };
}

/**
 * Restarts the measurement of how long a monitored peer has been silent. The interval until its next
 * heartbeat is left out of the statistics.
 */
export function resetSilenceTimer(watch: MonitoredPeerState, at: number): void {
  watch.lastSeenAt = at;
  watch.lastHeartbeatAt = null;
  watch.probe = null;
}

/** Maximum number of members that a node tracks. Beyond this, failed members are evicted. */
export const maxMembers = 256;

/**
 * Returns the status of a member as it is reported to other nodes. A confirmed failure is reported as
 * `suspect`.
 */
export function getMemberStatusReport({ members }: DetectorState, node: NodeId): MemberStatusReport {
  const { status, incarnation } = members[node] ?? createMember();
  return { status: status === 'alive' ? 'alive' : 'suspect', incarnation };
}

/** Returns the length of silence after which a watched node is probed indirectly. */
export function computeProbeTimeoutMs(
  { probeDeviations }: DetectorState,
  { intervalStats }: MonitoredPeerState,
): number {
  return intervalStats.meanMs + probeDeviations * intervalStats.deviationMs;
}

/**
 * Returns the longest silence before a failed node is suspected, however slow or irregular its heartbeats
 * were.
 */
export function maxDetectionTimeMs(options: DetectorOptions): number {
  const { intervalMaxMs, deviationMinMs, suspectPhiTenths, acceptablePauseMs } = options;
  const deviationMs = Math.max(deviationMinMs, intervalMaxMs / 2);
  return intervalMaxMs + deviationsForPhi(suspectPhiTenths) * deviationMs + acceptablePauseMs;
}

/**
 * Returns the length of silence after which a monitored node is suspected, unless an indirect probe reaches
 * it.
 */
export function computeSuspectTimeoutMs(
  { options, suspectDeviations }: DetectorState,
  { intervalStats }: MonitoredPeerState,
): number {
  return intervalStats.meanMs + suspectDeviations * intervalStats.deviationMs + options.acceptablePauseMs;
}
