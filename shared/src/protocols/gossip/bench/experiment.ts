import { type GossipOptions, parseOptions } from '../options.js';
import {
  type BroadcastStats,
  type GossipNetworkOptions,
  type MessageCounts,
  SimulatedGossipNetwork,
} from './gossip-network.js';

/** Metrics for a series of broadcasts, averaged over the series. */
export type BroadcastMetrics = {
  readonly broadcasts: number;
  /**
   * The mean fraction (0 to 1) of running nodes that a broadcast reached. `reliabilityMin` is the worst case.
   */
  readonly reliability: number;
  readonly reliabilityMin: number;
  /** Relative message redundancy, as in the Plumtree paper: payloads sent per receiving node, minus one. */
  readonly redundancy: number;
  /** The number of hops from the sender to the last node that delivered the broadcast. */
  readonly lastHop: number;
  /** The number of IHAVE, GRAFT and PRUNE messages per broadcast and node. */
  readonly control: number;
};

/**
 * The result of one benchmark run: metrics for Plumtree and for flooding, measured before and after some of
 * the nodes fail.
 */
export type OverlayExperimentResult = {
  readonly stable: BroadcastMetrics;
  readonly stableFlooding: BroadcastMetrics;
  /** Metrics for the broadcasts sent before the failures are detected. */
  readonly atOnce: BroadcastMetrics;
  readonly healed: BroadcastMetrics;
  readonly healedFlooding: BroadcastMetrics;
  readonly shape: OverlayTopologyMetrics;
  readonly healedShape: OverlayTopologyMetrics;
};

/**
 * The benchmark result for fan-out gossip, in which each node forwards to random peers. It is measured before
 * any node fails (`stable`), before the failures are detected (`atOnce`) and afterwards (`healed`).
 */
export type FanOutExperimentResult = {
  readonly stable: BroadcastMetrics;
  readonly atOnce: BroadcastMetrics;
  readonly healed: BroadcastMetrics;
};

/** Structural properties of the overlay. */
export type OverlayTopologyMetrics = {
  /** The fraction of nodes that can be reached from the first node by following HyParView's active views. */
  readonly connected: number;
  readonly spanned: number;
  /** The number of neighbour relations that exist in only one direction. */
  readonly asymmetric: number;
  /**
   * The number of links in Plumtree's broadcast tree (eager links), divided by (nodes - 1). It is 1 for a
   * perfect spanning tree.
   */
  readonly treeLinks: number;
  readonly neighboursMean: number;
};

export type ExperimentParams = {
  readonly nodes: number;
  readonly seed: number;
  /** The fraction of nodes that fail, from 0 to 1. */
  readonly failing: number;
};

/**
 * The durations of the benchmark's phases in milliseconds of virtual time, and the number of broadcasts in
 * each.
 */
export const benchSchedule = {
  settleMs: 20_000,
  everyMs: 1_000,
  /** Time to wait after the last broadcast before collecting results. */
  drainMs: 5_000,
  /**
   * The number of warm-up broadcasts that are sent to build the Plumtree spanning tree before measuring
   * starts.
   */
  forming: 15,
  measured: 20,
  flooded: 5,
  atOnce: 5,
  atOnceEveryMs: 150,
  healMs: 30_000,
} as const;

export const benchNetworkConditions = { latencyMinMs: 10, latencyMaxMs: 50, detectionMs: 1_000 } as const;

/**
 * The gossip options for the benchmark. Anti-entropy is off, because it would repair the missed deliveries
 * that the benchmark measures. Keepalives are infrequent, because the simulated links report failures.
 */
export const benchOptions: GossipOptions = parseOptions({ antiEntropyMs: 0, keepaliveMs: 5_000 });

export function runOverlayExperiment({ nodes, seed, failing }: ExperimentParams): OverlayExperimentResult {
  const network = new SimulatedGossipNetwork(networkOptions(nodes, seed, benchOptions, false));
  network.runFor(nodes * joinEveryMs(nodes) + benchSchedule.settleMs);
  measure(network, benchSchedule.forming);
  const stable = measure(network, benchSchedule.measured);
  const shape = measureOverlayTopology(network);
  const stableFlooding = measureFlooding(network);
  network.failFraction(failing);
  const atOnce = measure(network, benchSchedule.atOnce, benchSchedule.atOnceEveryMs);
  network.runFor(benchSchedule.healMs);
  measure(network, benchSchedule.forming);
  const healed = measure(network, benchSchedule.measured);
  const healedShape = measureOverlayTopology(network);
  const healedFlooding = measureFlooding(network);
  return { stable, stableFlooding, atOnce, healed, healedFlooding, shape, healedShape };
}

export function runFanOutExperiment({ nodes, seed, failing }: ExperimentParams): FanOutExperimentResult {
  const options = parseOptions({ variant: 'fan-out', fanOutAmong: 'voters' });
  const network = new SimulatedGossipNetwork(networkOptions(nodes, seed, options, true));
  network.runFor(nodes * joinEveryMs(nodes) + benchSchedule.settleMs);
  const stable = measure(network, benchSchedule.measured);
  network.failFraction(failing);
  const atOnce = measure(network, benchSchedule.atOnce, benchSchedule.atOnceEveryMs);
  const left = network.up.length;
  const later = new SimulatedGossipNetwork(networkOptions(left, seed, options, true));
  later.runFor(left * joinEveryMs(left) + benchSchedule.settleMs);
  return { stable, atOnce, healed: measure(later, benchSchedule.measured) };
}

function networkOptions(
  nodes: number,
  seed: number,
  options: GossipOptions,
  isOpen: boolean,
): GossipNetworkOptions {
  return { nodes, seed, options, ...benchNetworkConditions, joinEveryMs: joinEveryMs(nodes), isOpen };
}

/**
 * Returns the delay between one node joining the overlay and the next. It is shorter when there are more than
 * a thousand nodes.
 */
function joinEveryMs(nodes: number): number {
  return nodes > 1_000 ? 5 : 20;
}

function measureFlooding(network: SimulatedGossipNetwork): BroadcastMetrics {
  network.setFlooding(true);
  const metrics = measure(network, benchSchedule.flooded);
  network.setFlooding(false);
  return metrics;
}

function measure(
  network: SimulatedGossipNetwork,
  broadcasts: number,
  everyMs: number = benchSchedule.everyMs,
): BroadcastMetrics {
  const before: MessageCounts = { ...network.counts };
  const results: BroadcastStats[] = [];
  for (let i = 0; i < broadcasts; i++) {
    results.push(network.broadcast());
    network.runFor(everyMs);
  }
  network.runFor(benchSchedule.drainMs);
  const { ihave, graft, prune } = network.counts;
  const control = ihave - before.ihave + graft - before.graft + prune - before.prune;
  const up = network.up.length;
  const reached = results.map(({ delivered }) => delivered / up);
  return {
    broadcasts,
    reliability: mean(reached),
    reliabilityMin: Math.min(...reached),
    redundancy: mean(results.map(({ payloads, delivered }) => payloads / Math.max(1, delivered - 1) - 1)),
    lastHop: mean(results.map(({ lastHop }) => lastHop)),
    control: control / broadcasts / up,
  };
}

export function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

export function measureOverlayTopology(network: SimulatedGossipNetwork): OverlayTopologyMetrics {
  const active = new Map<string, readonly string[]>();
  const eager = new Map<string, readonly string[]>();
  for (const { id, state } of network.up) {
    if (state.kind !== 'overlay') continue;
    active.set(
      id,
      state.membership.active.map(({ node }) => node),
    );
    eager.set(id, state.tree.eager);
  }
  let asymmetric = 0;
  let neighbours = 0;
  let eagerLinks = 0;
  for (const [id, others] of active) {
    neighbours += others.length;
    asymmetric += others.filter((other) => active.get(other)?.includes(id) !== true).length;
    eagerLinks += eager.get(id)?.length ?? 0;
  }
  return {
    connected: reachableFraction(active),
    spanned: reachableFraction(eager),
    asymmetric,
    treeLinks: eagerLinks / 2 / (active.size - 1),
    neighboursMean: neighbours / active.size,
  };
}

function reachableFraction(links: ReadonlyMap<string, readonly string[]>): number {
  const [first] = links.keys();
  if (first === undefined) return 0;
  const reached = new Set([first]);
  for (const node of reached) for (const other of links.get(node) ?? []) reached.add(other);
  return [...reached].filter((node) => links.has(node)).length / links.size;
}
