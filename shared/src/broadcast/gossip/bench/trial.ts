import { type GossipOptions, parseOptions } from '../options.js';
import { type Counts, Lab, type LabOptions, type Spread } from './lab.js';

/** Metrics for a series of broadcasts, averaged over the series. */
export type Figures = {
  readonly broadcasts: number;
  /**
   * The mean fraction (0 to 1) of running nodes that a broadcast reached. `reliabilityMin` is the worst case.
   */
  readonly reliability: number;
  readonly reliabilityMin: number;
  /** Relative message redundancy, as in the Plumtree paper: payloads sent per receiving node, minus one. */
  readonly redundancy: number;
  /** The hop count of the last delivery. */
  readonly lastHop: number;
  /** The number of IHAVE, GRAFT and PRUNE messages per broadcast and node. */
  readonly control: number;
};

/**
 * Metrics for one network before and after some of its nodes fail, for both Plumtree and flooding on the same
 * overlay.
 */
export type OverlayTrial = {
  readonly stable: Figures;
  readonly stableFlooding: Figures;
  /** Metrics for the broadcasts sent before the failures are detected. */
  readonly atOnce: Figures;
  readonly healed: Figures;
  readonly healedFlooding: Figures;
  readonly shape: Shape;
  readonly healedShape: Shape;
};

/**
 * Metrics for fan-out gossip with full membership: before any failures, with undetected failures, and among
 * the survivors.
 */
export type FanOutTrial = { readonly stable: Figures; readonly atOnce: Figures; readonly healed: Figures };

/** Structural properties of the overlay. */
export type Shape = {
  /**
   * The fraction of nodes reachable from the first through active views. `spanned` is the same for eager
   * links.
   */
  readonly connected: number;
  readonly spanned: number;
  /** The number of neighbour relations that exist in only one direction. */
  readonly asymmetric: number;
  /** The number of eager links divided by (nodes - 1). It is 1 for a spanning tree. */
  readonly treeLinks: number;
  readonly neighboursMean: number;
};

export type TrialSize = {
  readonly nodes: number;
  readonly seed: number;
  /** The fraction of nodes that fail, from 0 to 1. */
  readonly failing: number;
};

/**
 * The durations of the benchmark's phases in milliseconds of virtual time, and the number of broadcasts in
 * each.
 */
export const plan = {
  settleMs: 20_000,
  everyMs: 1_000,
  /** Time to wait after the last broadcast before collecting results. */
  drainMs: 5_000,
  /** The number of warm-up broadcasts that form the tree. `measured` is the number that are measured. */
  forming: 15,
  measured: 20,
  flooded: 5,
  atOnce: 5,
  atOnceEveryMs: 150,
  healMs: 30_000,
} as const;

export const conditions = { latencyMinMs: 10, latencyMaxMs: 50, detectionMs: 1_000 } as const;

/**
 * The gossip options for the benchmark. Anti-entropy is off, because its repairs would hide what the tree
 * missed. Failures are detected by links closing, not by keepalives.
 */
export const benchOptions: GossipOptions = parseOptions({ antiEntropyMs: 0, keepaliveMs: 5_000 });

export function runOverlay({ nodes, seed, failing }: TrialSize): OverlayTrial {
  const lab = new Lab(labOptions(nodes, seed, benchOptions, false));
  lab.runFor(nodes * joinEveryMs(nodes) + plan.settleMs);
  measure(lab, plan.forming);
  const stable = measure(lab, plan.measured);
  const shape = shapeOf(lab);
  const stableFlooding = measureFlooding(lab);
  lab.fail(failing);
  const atOnce = measure(lab, plan.atOnce, plan.atOnceEveryMs);
  lab.runFor(plan.healMs);
  measure(lab, plan.forming);
  const healed = measure(lab, plan.measured);
  const healedShape = shapeOf(lab);
  const healedFlooding = measureFlooding(lab);
  return { stable, stableFlooding, atOnce, healed, healedFlooding, shape, healedShape };
}

export function runFanOut({ nodes, seed, failing }: TrialSize): FanOutTrial {
  const options = parseOptions({ variant: 'fan-out', fanOutAmong: 'voters' });
  const lab = new Lab(labOptions(nodes, seed, options, true));
  lab.runFor(nodes * joinEveryMs(nodes) + plan.settleMs);
  const stable = measure(lab, plan.measured);
  lab.fail(failing);
  const atOnce = measure(lab, plan.atOnce, plan.atOnceEveryMs);
  const left = lab.up.length;
  const later = new Lab(labOptions(left, seed, options, true));
  later.runFor(left * joinEveryMs(left) + plan.settleMs);
  return { stable, atOnce, healed: measure(later, plan.measured) };
}

function labOptions(nodes: number, seed: number, options: GossipOptions, isOpen: boolean): LabOptions {
  return { nodes, seed, options, ...conditions, joinEveryMs: joinEveryMs(nodes), isOpen };
}

/** Returns the interval between joins, which is shorter for overlays of more than a thousand nodes. */
function joinEveryMs(nodes: number): number {
  return nodes > 1_000 ? 5 : 20;
}

function measureFlooding(lab: Lab): Figures {
  lab.setFlooding(true);
  const figures = measure(lab, plan.flooded);
  lab.setFlooding(false);
  return figures;
}

function measure(lab: Lab, broadcasts: number, everyMs: number = plan.everyMs): Figures {
  const before: Counts = { ...lab.counts };
  const spreads: Spread[] = [];
  for (let i = 0; i < broadcasts; i++) {
    spreads.push(lab.broadcast());
    lab.runFor(everyMs);
  }
  lab.runFor(plan.drainMs);
  const { ihave, graft, prune } = lab.counts;
  const control = ihave - before.ihave + graft - before.graft + prune - before.prune;
  const up = lab.up.length;
  const reached = spreads.map(({ delivered }) => delivered / up);
  return {
    broadcasts,
    reliability: mean(reached),
    reliabilityMin: Math.min(...reached),
    redundancy: mean(spreads.map(({ payloads, delivered }) => payloads / Math.max(1, delivered - 1) - 1)),
    lastHop: mean(spreads.map(({ lastHop }) => lastHop)),
    control: control / broadcasts / up,
  };
}

export function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

export function shapeOf(lab: Lab): Shape {
  const active = new Map<string, readonly string[]>();
  const eager = new Map<string, readonly string[]>();
  for (const { id, state } of lab.up) {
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
    connected: reachedPart(active),
    spanned: reachedPart(eager),
    asymmetric,
    treeLinks: eagerLinks / 2 / (active.size - 1),
    neighboursMean: neighbours / active.size,
  };
}

function reachedPart(links: ReadonlyMap<string, readonly string[]>): number {
  const [first] = links.keys();
  if (first === undefined) return 0;
  const reached = new Set([first]);
  for (const node of reached) for (const other of links.get(node) ?? []) reached.add(other);
  return [...reached].filter((node) => links.has(node)).length / links.size;
}
