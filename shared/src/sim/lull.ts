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

/** By then each of them has had its answers: many elections' time, whatever the options. */
const answerWithinMs = 30_000;
/** A slow cluster may have much to work off first, as long as it carries out more than an entry a second besides those that begin its reigns. */
const workedOffWithinMs = 150_000;
/** The same for broadcasts, some of which try again after a minute or more, until they have arrived. */
const arriveWithinMs = 300_000;
const lookEveryMs = 20;
/** Who leads after so much time leads on: nothing changes any more. */
const settledMs = 3_000;
/** What nobody asks for is counted over such a time, again and again until it is little. */
const countedMs = 300;
const quietWithinMs = 10_000;
/** So much may go from one node to another in that time besides four messages a heartbeat: votes, and what is asked again. */
const unaskedMax = 60;

/** Of a protocol that does not say what it assumes. */
const anyLinks: LinkBound = { roundTripMs: 4 * perfectNetwork.delayMaxMs, heartbeatMs: 10, halfLinks: true };

export type LullOptions = {
  readonly world: World;
  readonly trial: Trial;
  readonly protocol: AnyProtocol;
  readonly protocolOptions: unknown;
  /** Who votes where no node says otherwise. */
  readonly voters: readonly NodeId[];
  readonly diskLatencyMaxMs: number;
  readonly seed: number;
  /** Whether users ask for nothing else any more: then it is also looked whether the nodes come to rest. */
  readonly isLast: boolean;
  readonly ended: () => void;
};

/**
 * As many nodes as the protocol can't do without are up, sound, and reach each other in both directions. Around them links are cut, one way too,
 * and who is down stays down. Whoever asks one of them for a write and a read must be answered: rule `progress`. Then nodes of whom nobody wants
 * anything must come to rest: rule `rest`.
 */
export class Lull {
  readonly #options: LullOptions;
  readonly #members: ReadonlySet<NodeId>;
  readonly #answered = new Set<NodeId>();
  readonly #begunMs: number;
  readonly #doneBefore: number;
  readonly #conditionsBefore: NetworkConditions;
  #isOver = false;

  /** Null where not enough nodes are left, or all that are lie. */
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
    // A link's quality makes it up to twice as long, there and back.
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

  /** How much has been carried out, but for an entry a reign: leaders that change all the time get nothing done. */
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
    // Voters may have changed meanwhile, to some who are down.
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
      why: `no answer within ${Math.round(waitedMs)} ms, though ${this.#all()} were up and reached each other all the time`,
    });
    // A run with too many liars goes on.
    this.#end();
  }

  /** Who leads may stand outside, have a quorum of its own, and not be within reach of this member. */
  #isLedPast(member: NodeId): boolean {
    const { network, nodes, leader } = this.#options.world;
    if (leader === null || network.isWhole(member, leader.id)) return false;
    const led = nodes.filter(({ id, up }) => up && network.isWhole(id, leader.id)).map(({ id }) => id);
    // By its own voters: others may not have heard yet who votes now.
    return hasQuorums(this.#options, new Set(led), [leader]);
  }

  /** A node that has taken a broadcast on may keep it to itself: it must arrive at all whom the protocol promises it to. */
  #awaitArrivals(): void {
    const { world, protocol } = this.#options;
    const missed = protocol.kind === 'broadcast' ? world.atQuiescence(this.#nodes()) : null;
    if (missed === null) return this.#awaitRest();
    if (world.scheduler.nowMs - this.#begunMs < arriveWithinMs) {
      world.scheduler.schedule(countedMs, () => this.#awaitArrivals());
      return;
    }
    world.fell({ ...missed, why: `${missed.why}, though ${this.#all()} reached each other all the time` });
    this.#end();
  }

  /** Nodes that swap messages without end do so as fast as the network lets them. */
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
        const why = `${frames - (before.get(link) ?? 0)} messages from ${link} in ${countedMs} ms, and no end for ${quietWithinMs} ms, though nobody asks for anything`;
        this.#options.world.fell({ rule: 'rest', node: link.split(' ')[0] ?? link, why });
        this.#end();
      });
    };
    count(this.#sent());
  }

  /** Frames so far, by link; a liar may send what it likes. */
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
  // What a node outside has heard and may pass on or not is nobody's promise.
  return isLast && protocol.kind === 'broadcast' ? { ...bound, halfLinks: false } : bound;
}

/** Whether these are a quorum by the voters that each of `judges` goes by; all nodes without them. */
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

/** Now and then more than it takes; often for broadcasts, where it takes one node, which has nobody to tell. */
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

/** Of the links that are not between two members some, or all, each in one direction or in both; or only those of one member. */
function drawCuts(
  random: RandomState,
  nodes: readonly VirtualNode[],
  members: ReadonlySet<NodeId>,
  { halfLinks }: LinkBound,
): readonly LinkName[] {
  const chance = halfLinks ? pick(random, [0.2, 0.5, 0.8, 1]) : 1;
  // Whoever reaches the others and not the leader is where elections go wrong.
  const single = halfLinks && nextChance(random, 0.4) ? pick(random, [...members]) : null;
  return nodes.flatMap(({ id: from }) =>
    nodes.flatMap(({ id: to }): readonly LinkName[] => {
      const isOther = single !== null && from !== single && to !== single;
      const isSpared = from === to || isOther || (members.has(from) && members.has(to));
      return !isSpared && nextChance(random, chance) ? [[from, to]] : [];
    }),
  );
}
