import {
  type AnyProtocol,
  crashesTolerated,
  type LinkBound,
  type NodeId,
  nextChance,
  pick,
  type RandomState,
  seedRandom,
  shuffled,
} from '../core/index.js';
import { between } from './draw.js';
import { type NetworkConditions, perfectNetwork } from './network.js';
import type { VirtualNode } from './node.js';
import type { LinkName } from './partitions.js';
import type { Trial } from './trial.js';
import type { World } from './world.js';

/** Time within which every member must get its answers. Enough for many elections with any options. */
const answerWithinMs = 30_000;
/**
 * Longer deadline for a cluster that is working off a backlog at more than one entry per second, not counting
 * entries that open an epoch.
 */
const workedOffWithinMs = 150_000;
/** Deadline for broadcast protocols, some of which retry only after a minute or more. */
const arriveWithinMs = 300_000;
const lookEveryMs = 20;
/** Time after which leadership is assumed to be stable. */
const settledMs = 3_000;
/** Idle traffic is counted in windows of this length until it is low enough. */
const countedMs = 300;
const quietWithinMs = 10_000;
/** Messages allowed per link and window in addition to four per heartbeat, to cover votes and retries. */
const unaskedMax = 60;

/** The link assumptions used for a protocol that declares none. */
const anyLinks: LinkBound = { roundTripMs: 4 * perfectNetwork.delayMaxMs, heartbeatMs: 10, halfLinks: true };

export type LullOptions = {
  readonly world: World;
  readonly trial: Trial;
  readonly protocol: AnyProtocol;
  readonly protocolOptions: unknown;
  /** The voters, unless a node reports a different configuration. */
  readonly voters: readonly NodeId[];
  readonly diskLatencyMaxMs: number;
  readonly seed: number;
  /** Whether the workload has stopped. If so, the period also checks that the nodes become quiescent. */
  readonly isLast: boolean;
  readonly ended: () => void;
};

/**
 * A period in which liveness is checked. A quorum of correct nodes is up and fully connected, while other
 * links may be cut, even one way, and crashed nodes stay down. Every member must answer a write and a read
 * (invariant `progress`). In the last period, idle nodes must also become quiescent (invariant `rest`).
 */
export class Lull {
  readonly #options: LullOptions;
  readonly #members: ReadonlySet<NodeId>;
  readonly #answered = new Set<NodeId>();
  readonly #begunMs: number;
  readonly #doneBefore: number;
  readonly #conditionsBefore: NetworkConditions;
  #isOver = false;

  /** Starts a stable period, or returns null if too few correct nodes remain. */
  static begin(options: LullOptions): Lull | null {
    const random = seedRandom(options.seed, 'lull');
    const members = drawMembers(options, random);
    return members === null ? null : new Lull(options, random, members);
  }

  private constructor(options: LullOptions, random: RandomState, members: ReadonlySet<NodeId>) {
    this.#options = options;
    this.#members = members;
    const { world, trial } = options;
    const { network, scheduler, nodes } = world;
    const bound = boundOf(options);
    const cuts = drawCuts(random, nodes, members, bound);
    world.noteLull([...members], cuts);
    this.#begunMs = scheduler.nowMs;
    this.#doneBefore = this.#done;
    this.#conditionsBefore = network.conditions;
    // Divide by four: link quality can double the delay, in each of the two directions.
    const longestMs = Math.max(perfectNetwork.delayMaxMs, (bound.roundTripMs - options.diskLatencyMaxMs) / 4);
    network.conditions = {
      ...perfectNetwork,
      delayMaxMs: between(random, perfectNetwork.delayMaxMs, longestMs),
      isOrdered: true,
    };
    const isCut = new Set(cuts.map(([from, to]) => `${from} ${to}`));
    network.cutInstead((from, to) => isCut.has(`${from} ${to}`));
    for (const node of this.#nodes()) {
      node.heal();
      trial.ask(
        node,
        () => !this.#isOver,
        () => this.#answered.add(node.id),
      );
    }
    this.#lookLater();
  }

  #nodes(): readonly VirtualNode[] {
    return this.#options.world.nodes.filter(({ id }) => this.#members.has(id));
  }

  /** The highest applied index minus the epoch, so that constant leader changes do not count as progress. */
  get #done(): number {
    const { world } = this.#options;
    const done = this.#nodes().map(({ id }) => {
      const { appliedIndex = 0, reign = 0 } = world.observed(id) ?? {};
      return appliedIndex - reign;
    });
    return Math.max(...done);
  }

  #all(): string {
    return [...this.#members].join(', ');
  }

  #lookLater(): void {
    this.#options.world.scheduler.schedule(lookEveryMs, () => this.#look());
  }

  #look(): void {
    const { world, isLast, protocol } = this.#options;
    const waitedMs = world.scheduler.nowMs - this.#begunMs;
    // A reconfiguration may have made crashed nodes voters.
    if (!hasQuorums(this.#options, this.#members)) return this.#end();
    const waiting = this.#nodes().filter(({ id }) => !this.#answered.has(id));
    const isPast = waitedMs >= settledMs && waiting.length < this.#members.size;
    const [first] = isPast ? waiting.filter(({ id }) => !this.#isLedPast(id)) : waiting;
    if (first === undefined) return isLast ? this.#awaitArrivals() : this.#end();
    const isBusy = this.#done - this.#doneBefore > waitedMs / 1_000;
    const withinMs =
      protocol.kind === 'broadcast' ? arriveWithinMs : isBusy ? workedOffWithinMs : answerWithinMs;
    if (waitedMs < withinMs) return this.#lookLater();
    world.fell({
      rule: 'progress',
      node: first.id,
      why: `no answer within ${Math.round(waitedMs)} ms, although ${this.#all()} were up and connected throughout`,
    });
    // A run with too many Byzantine nodes continues after a violation.
    this.#end();
  }

  /**
   * Returns whether the leader has a quorum of its own but cannot reach this member, which then need not be
   * answered.
   */
  #isLedPast(member: NodeId): boolean {
    const { network, nodes, leader } = this.#options.world;
    if (leader === null || network.isWhole(member, leader.id)) return false;
    const led = nodes.filter(({ id, up }) => up && network.isWhole(id, leader.id)).map(({ id }) => id);
    // Use the leader's configuration, because other nodes may not know the current voters yet.
    return hasQuorums(this.#options, new Set(led), [leader]);
  }

  /** Waits until accepted broadcasts have reached every node to which the protocol guarantees delivery. */
  #awaitArrivals(): void {
    const { world, protocol } = this.#options;
    const missed = protocol.kind === 'broadcast' ? world.atQuiescence(this.#nodes()) : null;
    if (missed === null) return this.#awaitRest();
    if (world.scheduler.nowMs - this.#begunMs < arriveWithinMs) {
      world.scheduler.schedule(countedMs, () => this.#awaitArrivals());
      return;
    }
    world.fell({ ...missed, why: `${missed.why}, although ${this.#all()} were connected throughout` });
    this.#end();
  }

  /**
   * Checks that traffic dies down. Uses a perfect network, on which an endless exchange is fastest and
   * easiest to detect.
   */
  #awaitRest(): void {
    const { network, scheduler } = this.#options.world;
    network.conditions = perfectNetwork;
    const untilMs = scheduler.nowMs + quietWithinMs;
    const mostFrames = unaskedMax + (4 * countedMs) / boundOf(this.#options).heartbeatMs;
    const count = (before: ReadonlyMap<string, number>): void => {
      scheduler.schedule(countedMs, () => {
        const sent = this.#sent();
        const busy = [...sent].find(([link, frames]) => frames - (before.get(link) ?? 0) > mostFrames);
        if (busy === undefined) return this.#end();
        if (scheduler.nowMs < untilMs) return count(sent);
        const [link, frames] = busy;
        const why = `${frames - (before.get(link) ?? 0)} messages from ${link} in ${countedMs} ms, still after ${quietWithinMs} ms without any request`;
        this.#options.world.fell({ rule: 'rest', node: link.split(' ')[0] ?? link, why });
        this.#end();
      });
    };
    count(this.#sent());
  }

  /** Returns the number of frames sent so far on each link between correct nodes. */
  #sent(): ReadonlyMap<string, number> {
    const { network, honest } = this.#options.world;
    return new Map(
      honest.flatMap(({ id: from }) =>
        honest.map(({ id: to }) => [`${from} to ${to}`, network.sent(from, to)] as const),
      ),
    );
  }

  #end(): void {
    const { world, ended } = this.#options;
    this.#isOver = true;
    world.network.conditions = this.#conditionsBefore;
    world.network.cutInstead(null);
    ended();
  }
}

function boundOf({ protocol, protocolOptions, isLast }: LullOptions): LinkBound {
  const bound = { ...anyLinks, ...protocol.bears.links?.(protocolOptions) };
  // Broadcast protocols guarantee nothing about messages that an outside node may or may not relay.
  return isLast && protocol.kind === 'broadcast' ? { ...bound, halfLinks: false } : bound;
}

/**
 * Returns whether `nodes` form a quorum in the configuration of every one of `observers` (by default all
 * nodes).
 */
function hasQuorums(
  { world, protocol, protocolOptions, voters }: LullOptions,
  nodes: ReadonlySet<NodeId>,
  judges: readonly VirtualNode[] = world.nodes,
): boolean {
  return judges.every(({ id }) => {
    const seen = world.observed(id);
    return [seen?.voters ?? voters, seen?.incoming ?? []].every((group) => {
      const { length } = group;
      if (length === 0) return true;
      const tolerated = protocol.bears.crashes?.(length, protocolOptions) ?? crashesTolerated(length);
      return group.filter((voter) => nodes.has(voter)).length >= length - tolerated;
    });
  });
}

/**
 * Samples a quorum of correct nodes, sometimes with extra members. Broadcast protocols usually get extras,
 * because their quorum is a single node.
 */
function drawMembers(options: LullOptions, random: RandomState): ReadonlySet<NodeId> | null {
  const { remaining, honest } = options.world;
  const members = new Set<NodeId>();
  const moreChance = options.protocol.kind === 'broadcast' ? 0.8 : 0.2;
  for (const node of shuffled(random, remaining)) {
    if (hasQuorums(options, members) && !nextChance(random, moreChance)) break;
    if (honest.includes(node)) members.add(node.id);
  }
  return members.size > 0 && hasQuorums(options, members) ? members : null;
}

/**
 * Samples directed cuts among the links that do not join two members, sometimes only among those of one
 * member.
 */
function drawCuts(
  random: RandomState,
  nodes: readonly VirtualNode[],
  members: ReadonlySet<NodeId>,
  { halfLinks }: LinkBound,
): readonly LinkName[] {
  const chance = halfLinks ? pick(random, [0.2, 0.5, 0.8, 1]) : 1;
  // Elections tend to go wrong when one node reaches the others but not the leader.
  const single = halfLinks && nextChance(random, 0.4) ? pick(random, [...members]) : null;
  return nodes.flatMap(({ id: from }) =>
    nodes.flatMap(({ id: to }): readonly LinkName[] => {
      const isOther = single !== null && from !== single && to !== single;
      const isSpared = from === to || isOther || (members.has(from) && members.has(to));
      return !isSpared && nextChance(random, chance) ? [[from, to]] : [];
    }),
  );
}
