import {
  type AnyProtocol,
  type LinkAssumptions,
  maxToleratedCrashes,
  type NodeId,
  nextBoolean,
  pickRandom,
  type RandomState,
  seedRandom,
  shuffled,
} from '@quorate/protocols/core';
import { type NetworkConditions, perfectNetwork } from '../cluster/network.js';
import type { VirtualNode } from '../cluster/node.js';
import type { DirectedLink } from '../faults/partitions.js';
import { sampleUniform } from '../faults/sampling.js';
import type { SeedCluster } from '../seeds/seed-cluster.js';
import type { Workload } from '../workloads/workload-types.js';

/**
 * Time within which the test requests at every node of the connected quorum must be answered. Enough for many
 * elections with any options.
 */
const answerWithinMs = 30_000;
/**
 * The extended deadline for answering test requests while the cluster is still working through a backlog. A
 * cluster that applies more than one entry per second is assumed to have one.
 */
const backlogWithinMs = 150_000;
/**
 * Time within which a broadcast protocol must deliver its messages. It is long because some protocols retry
 * only after a minute or more.
 */
const arriveWithinMs = 300_000;
const pollIntervalMs = 20;
/** Time after which leadership is assumed to be stable. */
const settledMs = 3_000;
/**
 * Length of the windows in which the messages of an idle cluster are counted, to check that its traffic dies
 * down.
 */
const countingWindowMs = 300;
const quietWithinMs = 10_000;
/**
 * Maximum number of messages, such as votes and retries, that an idle cluster may send on one link per
 * `countingWindowMs`. Heartbeats have a separate allowance.
 */
const maxIdleMessages = 60;

/** The assumptions about network links that apply if a protocol declares none. */
const defaultLinkBound: LinkAssumptions = {
  roundTripMs: 4 * perfectNetwork.delayMaxMs,
  heartbeatMs: 10,
  toleratesPartialConnectivity: true,
};

export type StablePeriodOptions = {
  readonly cluster: SeedCluster;
  readonly workload: Workload;
  readonly protocol: AnyProtocol;
  readonly protocolOptions: unknown;
  /** The initial voters. They are used for any node that does not report a newer configuration. */
  readonly voters: readonly NodeId[];
  readonly diskLatencyMaxMs: number;
  /** The longest timeout that a node is tuned to during the period, if any. See `Run#setMinTimeout`. */
  readonly maxTunedTimeoutMs?: number;
  readonly seed: number;
  /**
   * Whether this is the final period, after the workload has stopped. If so, it also checks that the idle
   * nodes' traffic dies down.
   */
  readonly isLast: boolean;
  readonly ended: () => void;
};

/**
 * A part of a simulation in which liveness is checked. One quorum of correct nodes is up and fully connected,
 * while other links may be cut. Each node of that quorum must answer a write and a read. In a run's last such
 * period, idle traffic must also die down.
 */
export class StablePeriod {
  private readonly options: StablePeriodOptions;
  private readonly members: ReadonlySet<NodeId>;
  private readonly answered = new Set<NodeId>();
  readonly begunMs: number;
  private readonly progressAtStart: number;
  private readonly conditionsBefore: NetworkConditions;
  /** The last index of the members' longest log at the start. */
  private readonly catchUpTarget: number;
  /** The highest index up to `catchUpTarget` that every member's log has reached. */
  private caughtUpIndex: number;
  private catchUpAllowanceMs = 0;
  private isOver = false;

  /** Starts a stable period, or returns null if too few correct nodes remain. */
  static begin(options: StablePeriodOptions): StablePeriod | null {
    if (options.workload.probe === undefined) return null;
    const random = seedRandom(options.seed, 'lull');
    const members = sampleMembers(options, random);
    return members === null ? null : new StablePeriod(options, random, members);
  }

  private constructor(options: StablePeriodOptions, random: RandomState, members: ReadonlySet<NodeId>) {
    this.options = options;
    this.members = members;
    const { cluster, workload } = options;
    const { network, scheduler, nodes } = cluster;
    const bound = boundOf(options);
    const cuts = sampleCuts(random, nodes, members, bound);
    cluster.noteStablePeriod([...members], cuts);
    this.begunMs = scheduler.nowMs;
    this.progressAtStart = this.progress;
    this.catchUpTarget = Math.max(...this.lastIndexes());
    this.caughtUpIndex = Math.min(...this.lastIndexes());
    this.conditionsBefore = network.conditions;
    // Divide by four: link quality can double the delay, in each of the two directions.
    const longestMs = Math.max(perfectNetwork.delayMaxMs, (bound.roundTripMs - options.diskLatencyMaxMs) / 4);
    network.conditions = {
      ...perfectNetwork,
      delayMaxMs: sampleUniform(random, perfectNetwork.delayMaxMs, longestMs),
      isOrdered: true,
    };
    const isCut = new Set(cuts.map(([from, to]) => `${from} ${to}`));
    network.overrideCuts((from, to) => isCut.has(`${from} ${to}`));
    for (const node of this.nodes()) {
      node.heal();
      workload.probe?.(
        node,
        () => !this.isOver,
        () => this.answered.add(node.id),
      );
    }
    this.schedulePoll();
  }

  private nodes(): readonly VirtualNode[] {
    return this.options.cluster.nodes.filter(({ id }) => this.members.has(id));
  }

  /**
   * A number that grows while the cluster does useful work: the highest applied index minus the epoch.
   * Subtracting the epoch discounts the entry that each new leader adds.
   */
  private get progress(): number {
    const { cluster } = this.options;
    const done = this.nodes().map(({ id }) => {
      const { appliedIndex = 0, epoch = 0 } = cluster.observed(id) ?? {};
      return appliedIndex - epoch;
    });
    return Math.max(...done);
  }

  private lastIndexes(): readonly number[] {
    return this.nodes().map(({ id }) => this.options.cluster.observed(id)?.lastIndex ?? 0);
  }

  /**
   * Extends the deadline by one round trip if the shortest log has gained entries that predate this period. A new
   * leader applies nothing until a quorum has its log, and the options may allow only one entry per round trip.
   */
  private allowForCatchUp(): void {
    if (this.caughtUpIndex >= this.catchUpTarget) return;
    const index = Math.min(this.catchUpTarget, ...this.lastIndexes());
    if (index <= this.caughtUpIndex) return;
    this.caughtUpIndex = index;
    this.catchUpAllowanceMs += boundOf(this.options).roundTripMs;
  }

  /**
   * The time that has passed on the slowest node's clock. Tuning lengthens a timeout by slowing that clock, so all
   * deadlines are measured on it.
   */
  private get elapsedMs(): number {
    const { cluster, protocol, protocolOptions, maxTunedTimeoutMs = 0 } = this.options;
    const timeoutMs = protocol.criticalTimeoutMs?.(protocolOptions) ?? Number.POSITIVE_INFINITY;
    return (cluster.scheduler.nowMs - this.begunMs) / Math.max(1, maxTunedTimeoutMs / timeoutMs);
  }

  private memberList(): string {
    return [...this.members].join(', ');
  }

  private schedulePoll(): void {
    this.options.cluster.scheduler.schedule(pollIntervalMs, () => this.poll());
  }

  private poll(): void {
    const { cluster, isLast, protocol } = this.options;
    const waitedMs = this.elapsedMs;
    // A reconfiguration may have made crashed nodes voters.
    if (!hasQuorums(this.options, this.members)) return this.end();
    const waiting = this.nodes().filter(({ id }) => !this.answered.has(id));
    const isPast = waitedMs >= settledMs && waiting.length < this.members.size;
    const [first] = isPast ? waiting.filter(({ id }) => !this.isCutOffFromWorkingLeader(id)) : waiting;
    if (first === undefined) return isLast ? this.awaitArrivals() : this.end();
    const isBusy = this.progress - this.progressAtStart > waitedMs / 1_000;
    const withinMs =
      protocol.kind === 'broadcast' ? arriveWithinMs : isBusy ? backlogWithinMs : answerWithinMs;
    this.allowForCatchUp();
    if (waitedMs < withinMs + this.catchUpAllowanceMs) return this.schedulePoll();
    cluster.monitor.report({
      invariant: 'progress',
      node: first.id,
      reason: `no answer within ${Math.round(cluster.scheduler.nowMs - this.begunMs)} ms, although ${this.memberList()} were up and connected throughout`,
    });
    // A run with too many Byzantine nodes continues after a violation.
    this.end();
  }

  /**
   * Returns whether a leader is connected to a quorum but cannot reach `member`. In that case, requests at
   * `member` need not be answered.
   */
  private isCutOffFromWorkingLeader(member: NodeId): boolean {
    const { network, nodes, leader } = this.options.cluster;
    if (leader === null || network.isConnected(member, leader.id)) return false;
    const led = nodes.filter(({ id, up }) => up && network.isConnected(id, leader.id)).map(({ id }) => id);
    // Use the leader's configuration, because other nodes may not know the current voters yet.
    return hasQuorums(this.options, new Set(led), [leader]);
  }

  /** Waits until accepted broadcasts have reached every node to which the protocol guarantees delivery. */
  private awaitArrivals(): void {
    const { cluster, protocol } = this.options;
    const missed = protocol.kind === 'broadcast' ? cluster.atQuiescence(this.nodes()) : null;
    if (missed === null) return this.awaitQuiescence();
    if (this.elapsedMs < arriveWithinMs) {
      cluster.scheduler.schedule(countingWindowMs, () => this.awaitArrivals());
      return;
    }
    cluster.monitor.report({
      ...missed,
      reason: `${missed.reason}, although ${this.memberList()} were connected throughout`,
    });
    this.end();
  }

  /**
   * Checks that traffic dies down. Uses a perfect network, on which an endless exchange is fastest and
   * easiest to detect.
   */
  private awaitQuiescence(): void {
    const { network, scheduler } = this.options.cluster;
    network.conditions = perfectNetwork;
    const untilMs = this.elapsedMs + quietWithinMs;
    const maxFrames = maxIdleMessages + (4 * countingWindowMs) / boundOf(this.options).heartbeatMs;
    const count = (before: ReadonlyMap<string, number>): void => {
      scheduler.schedule(countingWindowMs, () => {
        const sent = this.sent();
        const busy = [...sent].find(([link, frames]) => frames - (before.get(link) ?? 0) > maxFrames);
        if (busy === undefined) return this.end();
        if (this.elapsedMs < untilMs) return count(sent);
        const [link, frames] = busy;
        const reason = `${frames - (before.get(link) ?? 0)} messages from ${link} in ${countingWindowMs} ms, still after ${quietWithinMs} ms without any request`;
        this.options.cluster.monitor.report({
          invariant: 'quiescence',
          node: link.split(' ')[0] ?? link,
          reason,
        });
        this.end();
      });
    };
    count(this.sent());
  }

  /** Returns the number of frames sent so far on each link between correct nodes. */
  private sent(): ReadonlyMap<string, number> {
    const { network, correctNodes: correct } = this.options.cluster;
    return new Map(
      correct.flatMap(({ id: from }) =>
        correct.map(({ id: to }) => [`${from} to ${to}`, network.sent(from, to)] as const),
      ),
    );
  }

  private end(): void {
    const { cluster, ended } = this.options;
    this.isOver = true;
    cluster.network.conditions = this.conditionsBefore;
    cluster.network.overrideCuts(null);
    ended();
  }
}

function boundOf({ protocol, protocolOptions, isLast }: StablePeriodOptions): LinkAssumptions {
  const bound = { ...defaultLinkBound, ...protocol.faultModel.links?.(protocolOptions) };
  // Broadcast protocols guarantee nothing about messages that an outside node may or may not relay.
  return isLast && protocol.kind === 'broadcast' ? { ...bound, toleratesPartialConnectivity: false } : bound;
}

/**
 * Returns whether `nodes` form a quorum in the configuration of every one of `observers` (by default all
 * nodes).
 */
function hasQuorums(
  { cluster, protocol, protocolOptions, voters }: StablePeriodOptions,
  nodes: ReadonlySet<NodeId>,
  observers: readonly VirtualNode[] = cluster.nodes,
): boolean {
  return observers.every(({ id }) => {
    const seen = cluster.observed(id);
    return [seen?.voters ?? voters, seen?.incoming ?? []].every((group) => {
      const { length } = group;
      if (length === 0) return true;
      const tolerated =
        protocol.faultModel.maxCrashes?.(length, protocolOptions) ?? maxToleratedCrashes(length);
      return group.filter((voter) => nodes.has(voter)).length >= length - tolerated;
    });
  });
}

/**
 * Randomly selects the correct nodes that stay fully connected during a liveness check. They always include a
 * quorum. Returns null if too few correct nodes remain.
 */
function sampleMembers(options: StablePeriodOptions, random: RandomState): ReadonlySet<NodeId> | null {
  const { remaining, correctNodes: correct } = options.cluster;
  const members = new Set<NodeId>();
  const moreChance = options.protocol.kind === 'broadcast' ? 0.8 : 0.2;
  for (const node of shuffled(random, remaining)) {
    if (hasQuorums(options, members) && !nextBoolean(random, moreChance)) break;
    if (correct.includes(node)) members.add(node.id);
  }
  return members.size > 0 && hasQuorums(options, members) ? members : null;
}

/**
 * Randomly selects the links to cut during a liveness check. Links within the quorum under test are never
 * cut.
 */
function sampleCuts(
  random: RandomState,
  nodes: readonly VirtualNode[],
  members: ReadonlySet<NodeId>,
  { toleratesPartialConnectivity }: LinkAssumptions,
): readonly DirectedLink[] {
  const chance = toleratesPartialConnectivity ? pickRandom(random, [0.2, 0.5, 0.8, 1]) : 1;
  // Elections tend to go wrong when one node reaches the others but not the leader.
  const single =
    toleratesPartialConnectivity && nextBoolean(random, 0.4) ? pickRandom(random, [...members]) : null;
  return nodes.flatMap(({ id: from }) =>
    nodes.flatMap(({ id: to }): readonly DirectedLink[] => {
      const isOther = single !== null && from !== single && to !== single;
      const isSpared = from === to || isOther || (members.has(from) && members.has(to));
      return !isSpared && nextBoolean(random, chance) ? [[from, to]] : [];
    }),
  );
}
