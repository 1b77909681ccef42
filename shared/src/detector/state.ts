import {
  type JumpGuard,
  type NodeId,
  type ProcessInit,
  type RandomState,
  seedRandom,
  type WriteId,
} from '../core/index.js';
import type { Status, Verdict } from './messages.js';
import type { DetectorOptions } from './options.js';
import { deviationsAt, firstIntervals, type Rhythm, rhythmOf } from './phi.js';

/**
 * Times in a state are the node's awake time: its own clock, less what it has slept (`awake.ts`).
 */
export type Member = {
  /** `confirmed`: a suspicion that nobody has refuted in time. */
  status: Status | 'confirmed';
  /** Of the node itself; 0 as long as nothing was heard of it. */
  incarnation: number;
  /** On how many more messages this is to be piggybacked. */
  toSend: number;
  /** When this was learnt of it, from whomever. */
  since: number;
  /** This node itself has found it silent, or was told of its end by the link. */
  isOwnSuspicion: boolean;
  /** What the instances above have been told. */
  isSuspected: boolean;
  /** Which of all turns its last one was to be watched or retried (SWIM 4.3); 0 when it had none. */
  turn: number;
};

/** One or more rounds of indirect probes (SWIM 3.1), until a sign of life ends them. */
export type Probe = {
  readonly startedAt: number;
  /** Its link has ended: no silence need be waited for. */
  isUrgent: boolean;
  nextRoundAt: number;
  /** Of the last request before it: answers to later ones are about this silence. */
  readonly after: number;
  /** In the newest round. */
  asked: readonly NodeId[];
  /** Helpers of any round that have no link to the node. */
  readonly refused: NodeId[];
};

/** What is kept of a node that this one pings. */
export type Watch = {
  /** The last sign of life: any message of its own, or a helper's word. */
  heardAt: number;
  /** The last heartbeat that it answered; null when the next interval would say nothing. */
  beatAt: number | null;
  /** Of the newest heartbeat answered. */
  sequence: number;
  readonly intervals: number[];
  rhythm: Rhythm;
  probe: Probe | null;
};

export type Incarnation = {
  /** The one in use; 0 until the first reservation is on disk. */
  current: number;
  /** Up to here the disk promises that no later life uses them. */
  durableLimit: number;
  /** The reservation being written, and the incarnation to take up then. */
  writing: { readonly limit: number; readonly wanted: number } | null;
  lastWrite: WriteId;
};

export type Awake = {
  /** How much of the own clock was slept. */
  sleptMs: number;
  /** When the heartbeat timer is due; null before the first. */
  tickDueAt: number | null;
  /** No grace begins before. */
  graceFrom: number;
};

/** Plain data. */
export type DetectorState = JumpGuard & {
  readonly self: NodeId;
  readonly options: DetectorOptions;
  /** Deviations above the mean at which φ reaches the thresholds. */
  readonly probeDeviations: number;
  readonly suspectDeviations: number;
  readonly random: RandomState;
  readonly incarnation: Incarnation;
  readonly awake: Awake;
  readonly members: { [node: NodeId]: Member };
  readonly watches: { [node: NodeId]: Watch };
  /** Confirmed nodes that are tried now and then: one may come back. */
  retried: NodeId[];
  /** Members of whom something is still to be piggybacked, in the order in which it was learnt. */
  news: NodeId[];
  /** Nodes to which there is a link now. */
  readonly linked: { [node: NodeId]: true };
  sequence: number;
  ticks: number;
  turns: number;
  rotateAt: number;
};

export function createState({ self, voters, options, seed }: ProcessInit<DetectorOptions>): DetectorState {
  const others = voters.filter((node) => node !== self);
  return {
    self,
    rejectedJumps: 0,
    options,
    probeDeviations: deviationsAt(options.probePhiTenths),
    suspectDeviations: deviationsAt(options.suspectPhiTenths),
    random: seedRandom(seed, 'detector'),
    incarnation: { current: 0, durableLimit: 0, writing: null, lastWrite: 0 },
    awake: { sleptMs: 0, tickDueAt: null, graceFrom: 0 },
    members: Object.fromEntries(others.map((node) => [node, newMember()])),
    watches: {},
    retried: [],
    news: [],
    linked: {},
    sequence: 0,
    ticks: 0,
    turns: 0,
    rotateAt: 0,
  };
}

/** Alive, as far as anybody knows. */
export function newMember(): Member {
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

export function newWatch(at: number, options: DetectorOptions): Watch {
  const intervals = firstIntervals(options);
  const rhythm = rhythmOf(intervals, options);
  return { heardAt: at, beatAt: null, sequence: 0, intervals, rhythm, probe: null };
}

/** The silence begins anew; the time until the next heartbeat says nothing of the node's rhythm. */
export function restart(watch: Watch, at: number): void {
  watch.heardAt = at;
  watch.beatAt = null;
  watch.probe = null;
}

/** Members that a node keeps: beyond, those that are gone make room. */
export const membersMax = 256;

/** What others are told of a member. */
export function verdictOn({ members }: DetectorState, node: NodeId): Verdict {
  const { status, incarnation } = members[node] ?? newMember();
  return { status: status === 'alive' ? 'alive' : 'suspect', incarnation };
}

/** After so long a silence helpers are asked. */
export function probeAfterMs({ probeDeviations }: DetectorState, { rhythm }: Watch): number {
  return rhythm.meanMs + probeDeviations * rhythm.deviationMs;
}

/** A node that is gone is suspected after so long a silence at the latest, however slow and uneven its rhythm was. */
export function silenceMaxMs(options: DetectorOptions): number {
  const { intervalMaxMs, deviationMinMs, suspectPhiTenths, acceptablePauseMs } = options;
  const deviationMs = Math.max(deviationMinMs, intervalMaxMs / 2);
  return intervalMaxMs + deviationsAt(suspectPhiTenths) * deviationMs + acceptablePauseMs;
}

/** After so long a silence, unless a helper knows better, the node is suspected. */
export function suspectAfterMs({ options, suspectDeviations }: DetectorState, { rhythm }: Watch): number {
  return rhythm.meanMs + suspectDeviations * rhythm.deviationMs + options.acceptablePauseMs;
}
