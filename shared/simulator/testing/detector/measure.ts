import {
  type Effect,
  type InvariantChecker,
  type NodeId,
  type Process,
  type SuspicionChange,
  seedRandom,
} from '@quorate/protocols/core';
import { perfectNetwork } from '../../src/cluster/network.js';
import type { VirtualNode } from '../../src/cluster/node.js';
import { standaloneDetector } from '../../src/detector/standalone.js';
import { sampleUniform } from '../../src/faults/sampling.js';
import { createSimulatedNodeIds, SeedCluster } from '../../src/seeds/seed-cluster.js';
import type { SimulatedProtocol } from '../../src/verification.js';

/** A failure detector to be measured, with its options. */
export type DetectorUnderTest = {
  readonly process: Process<unknown, unknown, unknown>;
  readonly options: unknown;
};

/** The cluster and network conditions of a measurement. */
export type MeasurementConditions = {
  readonly nodes: number;
  /**
   * Mean probability that a message is lost. Each link has its own probability, between zero and twice this
   * value.
   */
  readonly lossChance: number;
  /** Maximum message delay. Each message's delay is sampled independently. */
  readonly delayMaxMs: number;
  /** Probability that a message takes ten times its sampled delay, so that later ones overtake it. */
  readonly straggleChance: number;
  /** Number of nodes whose timers fire only once a second, as in a hidden page without a worker. */
  readonly hidden: number;
  /** Number of nodes that handle all their events in one burst per second. */
  readonly throttled: number;
};

/**
 * How a tab fails: `closed` closes its links, `killed` stops silently and permanently, and `frozen` stops and
 * later resumes.
 */
export type TabFailure = 'closed' | 'killed' | 'frozen';

export type DetectionTimes = {
  /**
   * For each other node, the time from the failure until it suspected the failed node, in ms. Infinite if it
   * did not do so during the measurement.
   */
  readonly suspectedMs: readonly number[];
  /**
   * For each other node, the time from when the frozen node resumed until it was no longer suspected, in ms.
   * Empty for other kinds of failure.
   */
  readonly trustedMs: readonly number[];
  /** Number of times that the frozen node suspected another node after it resumed. */
  readonly accusations: number;
};

type Indicated = {
  readonly atMs: number;
  readonly by: NodeId;
  readonly type: SuspicionChange['type'];
  readonly of: NodeId;
};

const warmUpMs = 20_000;
const watchedMs = 20_000;
const frozenMs = 20_000;
const onceASecondMs = 1_000;
const forEverMs = 1e12;
const hourMs = 3_600_000;

/** Fails the last node of a simulated cluster and measures when the others detect it. */
export function measureFailureDetectionTimes(
  detectorUnderTest: DetectorUnderTest,
  condition: MeasurementConditions,
  failure: TabFailure,
  seed: number,
): DetectionTimes {
  const { cluster, indicated } = open(detectorUnderTest, condition, seed);
  // Fail at a random point in the heartbeat interval.
  advance(cluster, warmUpMs + sampleUniform(seedRandom(seed, 'ending'), 0, onceASecondMs));
  const victim = lastOf(cluster);
  const endedMs = cluster.scheduler.nowMs;
  if (failure === 'closed') cluster.crash(victim, 0);
  else victim.machine.freeze(failure === 'killed' ? forEverMs : endedMs + frozenMs);
  const others = cluster.nodes.filter((node) => node !== victim).map(({ id }) => id);
  const thawedMs = endedMs + frozenMs;
  advance(cluster, failure === 'frozen' ? frozenMs + watchedMs : watchedMs);
  const firstAfter = (by: NodeId, type: SuspicionChange['type'], fromMs: number): number => {
    const isIt = (one: Indicated): boolean =>
      one.by === by && one.of === victim.id && one.type === type && one.atMs >= fromMs;
    return (indicated.find(isIt)?.atMs ?? Number.POSITIVE_INFINITY) - fromMs;
  };
  return {
    suspectedMs: others.map((by) => firstAfter(by, 'suspect', endedMs)),
    trustedMs: failure === 'frozen' ? others.map((by) => firstAfter(by, 'trust', thawedMs)) : [],
    accusations: indicated.filter(
      ({ by, type, atMs }) => by === victim.id && type === 'suspect' && atMs > endedMs,
    ).length,
  };
}

/**
 * Simulates a cluster in which no node fails, and counts how often a node is wrongly suspected. Also measures
 * the frames sent per node per second.
 */
export function measureFalseSuspicions(
  detectorUnderTest: DetectorUnderTest,
  condition: MeasurementConditions,
  hours: number,
  seed: number,
): { readonly falseSuspicions: number; readonly framesPerSecond: number } {
  const { cluster, indicated, sent } = open(detectorUnderTest, condition, seed);
  advance(cluster, warmUpMs);
  const before = { suspicions: indicated.length, frames: sent() };
  advance(cluster, hours * hourMs);
  const falseSuspicions = indicated.slice(before.suspicions).filter(({ type }) => type === 'suspect').length;
  const seconds = (hours * hourMs) / 1_000;
  return { falseSuspicions, framesPerSecond: (sent() - before.frames) / seconds / condition.nodes };
}

function open(
  { process, options }: DetectorUnderTest,
  { nodes, lossChance, delayMaxMs, straggleChance, hidden, throttled }: MeasurementConditions,
  seed: number,
): { readonly cluster: SeedCluster; readonly indicated: Indicated[]; readonly sent: () => number } {
  const indicated: Indicated[] = [];
  let frames = 0;
  const onEffects = (by: NodeId, effects: readonly Effect<unknown>[]): void => {
    for (const effect of effects) {
      if (effect.type === 'send') frames += 1;
      if (effect.type !== 'indicate') continue;
      const { type, node } = effect.output as SuspicionChange;
      indicated.push({ atMs: cluster.scheduler.nowMs, by, type, of: node });
    }
  };
  const cluster = new SeedCluster({
    protocol: withProcess(process, onEffects),
    nodes: createSimulatedNodeIds(nodes),
    voters: createSimulatedNodeIds(nodes),
    seed,
    network: { ...perfectNetwork, delayMaxMs, straggleChance, lossChance },
    diskLatencyMaxMs: 5,
    protocolOptions: options,
    transcript: null,
  });
  cluster.nodes.forEach((node, i) => {
    if (i < hidden) node.machine.clampTimers(onceASecondMs);
    else if (i < hidden + throttled) node.machine.throttle(onceASecondMs, forEverMs);
    node.start();
  });
  return { cluster, indicated, sent: () => frames };
}

function withProcess(
  process: DetectorUnderTest['process'],
  onEffects: (by: NodeId, effects: readonly Effect<unknown>[]) => void,
): SimulatedProtocol {
  const checker: InvariantChecker<unknown, unknown> = {
    invariants: [],
    afterStep: (node, _state, _event, effects) => {
      onEffects(node, effects);
      return null;
    },
    afterCrash: () => undefined,
  };
  const { instances } = standaloneDetector;
  return {
    ...standaloneDetector,
    instances: { ...instances, server: { ...instances.server, process } },
    createChecker: () => checker,
  };
}

function advance(cluster: SeedCluster, forMs: number): void {
  cluster.run(cluster.scheduler.nowMs + forMs);
}

function lastOf({ nodes }: SeedCluster): VirtualNode {
  const last = nodes.at(-1);
  if (last === undefined) throw new RangeError('the cluster has no nodes');
  return last;
}
