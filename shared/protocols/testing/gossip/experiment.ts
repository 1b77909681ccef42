import { type GossipOptions, parseOptions } from '../../src/gossip/options.js';
import { type BroadcastStats, SimulatedGossipNetwork } from './gossip-network.js';

/** Metrics for a series of broadcasts, averaged over the series. */
export type BroadcastMetrics = {
  /** The smallest fraction (0 to 1) of running nodes that a broadcast reached. */
  readonly reliabilityMin: number;
  /** Relative message redundancy, as in the Plumtree paper: payloads sent per receiving node, minus one. */
  readonly redundancy: number;
};

/**
 * The result of one experiment: metrics for Plumtree and for flooding, measured before and after some of
 * the nodes fail.
 */
export type OverlayExperimentResult = {
  readonly stable: BroadcastMetrics;
  readonly stableFlooding: BroadcastMetrics;
  readonly healed: BroadcastMetrics;
  readonly shape: OverlayTopologyMetrics;
  readonly healedShape: OverlayTopologyMetrics;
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
};

export type ExperimentParams = {
  readonly nodes: number;
  readonly seed: number;
  /** The fraction of nodes that fail, from 0 to 1. */
  readonly failing: number;
};

/**
 * The durations of the experiment's phases in milliseconds of virtual time, and the number of broadcasts in
 * each.
 */
const schedule = {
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

const joinEveryMs = 20;

export const overlayNetworkConditions = { latencyMinMs: 10, latencyMaxMs: 50, detectionMs: 1_000 } as const;

/**
 * The gossip options for the experiment. Anti-entropy is off, because it would repair the missed deliveries
 * that the experiment measures. Keepalives are infrequent, because the simulated links report failures.
 */
const options: GossipOptions = parseOptions({ antiEntropyMs: 0, keepaliveMs: 5_000 });

export function runOverlayExperiment({ nodes, seed, failing }: ExperimentParams): OverlayExperimentResult {
  const network = new SimulatedGossipNetwork({
    nodes,
    seed,
    options,
    ...overlayNetworkConditions,
    joinEveryMs,
    isOpen: false,
  });
  network.runFor(nodes * joinEveryMs + schedule.settleMs);
  measure(network, schedule.forming);
  const stable = measure(network, schedule.measured);
  const shape = measureOverlayTopology(network);
  const stableFlooding = measureFlooding(network);
  network.failFraction(failing);
  measure(network, schedule.atOnce, schedule.atOnceEveryMs);
  network.runFor(schedule.healMs);
  measure(network, schedule.forming);
  const healed = measure(network, schedule.measured);
  const healedShape = measureOverlayTopology(network);
  return { stable, stableFlooding, healed, shape, healedShape };
}

function measureFlooding(network: SimulatedGossipNetwork): BroadcastMetrics {
  network.setFlooding(true);
  const metrics = measure(network, schedule.flooded);
  network.setFlooding(false);
  return metrics;
}

function measure(
  network: SimulatedGossipNetwork,
  broadcasts: number,
  everyMs: number = schedule.everyMs,
): BroadcastMetrics {
  const results: BroadcastStats[] = [];
  for (let i = 0; i < broadcasts; i++) {
    results.push(network.broadcast());
    network.runFor(everyMs);
  }
  network.runFor(schedule.drainMs);
  const up = network.up.length;
  const reached = results.map(({ delivered }) => delivered / up);
  return {
    reliabilityMin: Math.min(...reached),
    redundancy: mean(results.map(({ payloads, delivered }) => payloads / Math.max(1, delivered - 1) - 1)),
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
  let eagerLinks = 0;
  for (const [id, others] of active) {
    asymmetric += others.filter((other) => active.get(other)?.includes(id) !== true).length;
    eagerLinks += eager.get(id)?.length ?? 0;
  }
  return {
    connected: reachableFraction(active),
    spanned: reachableFraction(eager),
    asymmetric,
    treeLinks: eagerLinks / 2 / (active.size - 1),
  };
}

function reachableFraction(links: ReadonlyMap<string, readonly string[]>): number {
  const [first] = links.keys();
  if (first === undefined) return 0;
  const reached = new Set([first]);
  for (const node of reached) for (const other of links.get(node) ?? []) reached.add(other);
  return [...reached].filter((node) => links.has(node)).length / links.size;
}
