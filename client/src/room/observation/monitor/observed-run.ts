import {
  clientInstanceName,
  findLeader,
  isLeader,
  maxVoters,
  type NodeId,
  type Observation,
  type RunId,
  serverInstanceName,
} from '@quorate/protocols/core';
import { findManifest } from '@quorate/protocols/manifest';
import type { TraceEvent } from '@quorate/runtime/trace';
import type { ClusterStatus, NodeSummary } from '../../../api/types.js';

/** The part of the `quorate.status()` result that is derived from the states that nodes report. */
export type ObservedStatus = Pick<
  ClusterStatus,
  'role' | 'epoch' | 'leader' | 'lastIndex' | 'commitIndex' | 'appliedIndex' | 'digest'
>;

export const emptyObservedStatus: ObservedStatus = {
  role: null,
  epoch: 0,
  leader: null,
  lastIndex: 0,
  commitIndex: 0,
  appliedIndex: 0,
  digest: null,
};

/** The status of a cluster in which nothing is running. */
export const idleStatus: ClusterStatus = {
  ...emptyObservedStatus,
  protocol: null,
  options: null,
  run: null,
  group: null,
  isMember: false,
  running: false,
  voters: [],
  incoming: [],
  learners: [],
  newcomers: [],
  nodes: {},
  speed: 1,
  paused: false,
  until: null,
  stoppedAt: null,
  traceCursor: 0,
};

/**
 * A cluster's members. `incoming` is the new voter set during a membership change, and `learners` cannot vote
 * yet.
 */
export type ObservedMembership = Pick<ClusterStatus, 'voters' | 'incoming' | 'learners'>;

/**
 * The latest state that this tab has observed in one run: its own server's, the leader's, and every other
 * node's.
 */
export class ObservedRun {
  readonly id: RunId;
  readonly #self: string;
  readonly #isUp: (node: NodeId) => boolean;
  #ownStatus: NodeSummary | null = null;
  /** The newest incarnation of this tab's node. Events from earlier ones are stale. */
  #incarnation = 0;
  #lastLeader: { readonly node: NodeId; readonly observation: Observation } | null = null;
  readonly #newest = new Map<string, NodeSummary>();

  /** `isUp` returns whether a node is running, as far as the room knows. */
  constructor(id: RunId, self: string, isUp: (node: NodeId) => boolean) {
    this.id = id;
    this.#self = self;
    this.#isUp = isUp;
  }

  /**
   * Discards the state of this tab's own node after a crash, since it says nothing about the next
   * incarnation.
   */
  forgetOwn(): void {
    this.#ownStatus = null;
  }

  addEvent(event: TraceEvent): void {
    if (event.run !== this.id || event.instance !== serverInstanceName || event.type !== 'state') return;
    const { node, observation, applied = null, decided = [], tally = [], timeoutScale } = event;
    const reported = {
      observation,
      applied,
      decided,
      tally,
      ...(timeoutScale !== undefined && { timeoutScale }),
    };
    if (node === this.#self && event.incarnation >= this.#incarnation) {
      this.#incarnation = event.incarnation;
      this.#ownStatus = reported;
    }
    this.#newest.set(node, reported);
    if (isLeader(node, observation) && observation.epoch >= (this.#leader?.epoch ?? 0))
      this.#lastLeader = { node, observation };
  }

  /** Discards everything that a node has reported. */
  forget(node: NodeId): void {
    this.#newest.delete(node);
    if (this.#lastLeader?.node === node) this.#lastLeader = null;
  }

  get #leader(): Observation | null {
    return this.#lastLeader?.observation ?? null;
  }

  /**
   * Returns the latest status of the server that this tab runs. The `leader` field is null if the leader is
   * down, even if the server has not noticed yet. It never names this server once another leads a later epoch.
   */
  ownStatus(): ObservedStatus {
    if (this.#ownStatus === null) return emptyObservedStatus;
    const { observation } = this.#ownStatus;
    const { role, epoch, lastIndex, commitIndex, appliedIndex } = observation;
    // A restarted PBFT primary recovers its old view from disk, and claims to lead until it receives the new one.
    const isDeposed = isLeader(this.#self, observation) && epoch < (this.#leader?.epoch ?? 0);
    const leader = isDeposed ? (this.#lastLeader?.node ?? null) : observation.leader;
    const isLed = leader !== null && this.#isUp(leader);
    return {
      role,
      epoch,
      leader: isLed ? leader : null,
      lastIndex,
      commitIndex,
      appliedIndex,
      digest: this.#ownStatus.applied?.[1] ?? null,
    };
  }

  /**
   * Returns the status of this tab's node if it is a voter or learner, and the cluster's status if it is a
   * client.
   */
  memberStatus({ voters, incoming, learners }: ObservedMembership): ObservedStatus {
    if ([...voters, ...incoming].includes(this.#self)) return this.ownStatus();
    if (learners.includes(this.#self)) return { ...this.ownStatus(), role: 'learner' };
    return this.clusterStatus(clientInstanceName);
  }

  /**
   * Returns the cluster's status as the current leader reports it, or the previous leader if there is none
   * now. It is shown in tabs that are not voters.
   */
  clusterStatus(role: string | null): ObservedStatus {
    const leader = findLeader(
      [...this.#newest].flatMap(([node, { observation }]) => (this.#isUp(node) ? [[node, observation]] : [])),
    );
    const reported = leader === null ? this.#leader : this.#newest.get(leader)?.observation;
    if (!reported) return { ...emptyObservedStatus, role };
    const { epoch, lastIndex, commitIndex } = reported;
    return { ...emptyObservedStatus, role, epoch, leader, lastIndex, commitIndex };
  }

  /**
   * Returns the most recently decided commands, taken from the node that has decided the most, even if that
   * node has since left.
   */
  decided(): readonly string[] {
    const reported = [...this.#newest.values()].filter(({ decided }) => decided.length > 0);
    return reported.toSorted((one, other) => decidedCountOf(other) - decidedCountOf(one))[0]?.decided ?? [];
  }

  /** The highest commit index in any node's latest report. */
  get committed(): number {
    return Math.max(0, ...[...this.#newest.values()].map(({ observation }) => observation.commitIndex));
  }

  /** Returns each node's latest summary. */
  nodes(): { readonly [node: string]: NodeSummary } {
    return Object.fromEntries(this.#newest);
  }

  /**
   * Returns the membership in the most up-to-date log, as Raft compares logs, or `initial` if no node reports one. A
   * node that has just joined or returned still has an old configuration.
   */
  membership(initial: readonly string[]): ObservedMembership {
    const lastEpoch = ({ logEpochs }: Observation): number => logEpochs.at(-1)?.[1] ?? 0;
    const [latest] = [...this.#newest.values()]
      .flatMap(({ observation }) => (observation.voters === undefined ? [] : observation))
      .sort((a, b) => lastEpoch(b) - lastEpoch(a) || b.lastIndex - a.lastIndex);
    const leader = this.#leader;
    const reported = leader !== null && leader.epoch >= (latest?.epoch ?? 0) ? leader : latest;
    return {
      voters: reported?.voters ?? initial,
      incoming: reported?.incoming ?? [],
      learners: reported?.learners ?? [],
    };
  }
}

/** Returns the number of entries that a node has committed, or of broadcasts that it has delivered. */
function decidedCountOf({ observation: { commitIndex, detail } }: NodeSummary): number {
  return commitIndex + Number(detail['delivered'] ?? 0);
}

/** Keeps the observed state of whichever run is active. */
export class ActiveRunObserver {
  /** Null if no run was active when the last events arrived. */
  current: ObservedRun | null = null;
  readonly #self: NodeId;
  readonly #isUp: (node: NodeId) => boolean;

  constructor(self: NodeId, isUp: (node: NodeId) => boolean) {
    this.#self = self;
    this.#isUp = isUp;
  }

  /** Returns the observed state of a run, or null if nothing has been observed yet. */
  of(run: RunId): ObservedRun | null {
    return this.current?.id === run ? this.current : null;
  }

  /** Processes a batch of events. The events and the state of every other run than `active` are discarded. */
  addEvents(events: readonly TraceEvent[], active: RunId | undefined): void {
    if (active !== this.current?.id)
      this.current = active === undefined ? null : new ObservedRun(active, this.#self, this.#isUp);
    for (const event of events) this.current?.addEvent(event);
  }
}

/**
 * Returns a run's current membership as reported by its leader. Any server can forge that report, so the
 * voters that the document implies are returned if it is malformed, if it lists a node that is not one of the run's servers, or if
 * the protocol does not support membership changes.
 */
export function getRunMembership(
  run: {
    readonly protocol: string;
    readonly voters: readonly string[];
    readonly servers: readonly string[];
    readonly retired?: readonly string[];
  } | null,
  observed: ObservedRun | null,
): ObservedMembership {
  const { servers = [], retired = [] } = run ?? {};
  const assumed =
    retired.length === 0 ? (run?.voters ?? []) : servers.filter((node) => !retired.includes(node));
  const initial = { voters: assumed, incoming: [], learners: [] };
  if (observed === null || findManifest(run?.protocol ?? '')?.voters.canChange !== true) return initial;
  const reported = observed.membership(initial.voters);
  const { voters, incoming, learners } = reported;
  const areDistinctServers = (ids: readonly string[]): boolean =>
    new Set(ids).size === ids.length && ids.every((id) => run?.servers.includes(id));
  const isValid =
    voters.length > 0 &&
    Math.max(voters.length, incoming.length) <= maxVoters &&
    [voters, incoming, learners].every(areDistinctServers);
  return isValid ? reported : initial;
}
