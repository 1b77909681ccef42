import {
  type ClockAssumptions,
  type NodeId,
  nextBoolean,
  nextInt,
  nextUint32,
  pickRandom,
  type RandomState,
  seedRandom,
} from '@quorate/protocols/core';
import type { InjectedFault, ScheduledFault } from './actions.js';
import type { FaultBudget } from './budget.js';
import { sampleClockRate } from './budget.js';
import { type FaultKind, type ScheduledFaultKind, scheduledFaultKinds } from './fault-kinds.js';
import { partitionShapes, samplePartition } from './partitions.js';
import { sampleExponential, sampleFaultIntensity, sampleLogUniform, sampleUniform } from './sampling.js';

/** Simulated time after which no more faults are injected, even if the step limit has not been reached. */
export const maxFaultPhaseMs = 60_000;
/**
 * Mean simulated time at which a node is lost permanently. Early enough that most runs see the consequences.
 */
const goneAfterMs = 4_000;
/** Maximum number of unacknowledged writes that survive a crash. */
const maxSurvivingWrites = 4;
/**
 * Minimum duration of a simulated machine sleep. A node could not detect a much shorter one (see
 * `clockStallThresholdMs`).
 */
const minSleepMs = 300;
/** A speed at which timers use their `slowMotionMs`, and a duration that allows for an election at that speed. */
const slowMotion = { speed: 1 / 20, maxMs: 12_000 } as const;
/** The longest timeout that a tab sets for a slow network. */
const maxTunedTimeoutMs = 3_000;
/**
 * The string from which the random generator for fault-free periods is seeded. Changing it would change the
 * fault schedule of every existing seed.
 */
const stablePeriodsLabel = 'lulls';

/**
 * Describes how faults of one kind are generated: how likely a run is to include them, how often they occur,
 * and how to sample one.
 */
type FaultProfile = {
  readonly chance: number;
  readonly everyMs: readonly [min: number, max: number];
  readonly sample: (random: RandomState, nodes: readonly NodeId[], swarm: SwarmParameters) => InjectedFault;
};
/** Randomly chosen parameters that apply to all scheduled faults of one run. */
type SwarmParameters = {
  readonly tornChance: number;
  readonly oneWayChance: number;
  readonly downMs: number;
  /** The bound that clock faults respect, or null if they are unrestricted. */
  readonly clockBound: ClockAssumptions | null;
};

const faultProfiles: { readonly [kind in ScheduledFaultKind]: FaultProfile } = {
  partitions: {
    chance: 0.6,
    everyMs: [700, 8_000],
    sample: (random, nodes, { oneWayChance }) => {
      const shape = pickRandom(random, partitionShapes);
      const isOneWay = nextBoolean(random, oneWayChance);
      const forMs = sampleLogUniform(random, 100, 6_000);
      return { type: 'cut', shape, links: samplePartition(random, nodes, shape, isOneWay), forMs };
    },
  },
  'leader-cuts': {
    chance: 0.6,
    everyMs: [1_500, 8_000],
    sample: sampleLeaderCut,
  },
  clogging: {
    chance: 0.4,
    everyMs: [300, 4_000],
    sample: (random, nodes) => {
      const from = pickRandom(random, nodes);
      const others = nodes.filter((node) => node !== from);
      const to = others.length === 0 ? from : pickRandom(random, others);
      return { type: 'clog', from, to, forMs: sampleLogUniform(random, 20, 5_000) };
    },
  },
  crashes: {
    chance: 0.6,
    everyMs: [300, 6_000],
    sample: (random, nodes, swarm) => ({
      type: 'crash',
      node: pickRandom(random, nodes),
      survivingWrites: sampleSurvivingWrites(random, swarm),
      downMs: sampleExponential(random, swarm.downMs),
    }),
  },
  'failed-writes': {
    chance: 0.3,
    everyMs: [500, 8_000],
    sample: (random, nodes, swarm) => ({
      type: 'fail-write',
      node: pickRandom(random, nodes),
      survivingWrites: sampleSurvivingWrites(random, swarm),
      downMs: sampleExponential(random, swarm.downMs),
    }),
  },
  'disk-stalls': {
    chance: 0.3,
    everyMs: [500, 5_000],
    sample: (random, nodes) => ({
      type: 'stall-disk',
      node: pickRandom(random, nodes),
      forMs: sampleLogUniform(random, 20, 3_000),
    }),
  },
  'clock-drift': {
    chance: 0.35,
    everyMs: [500, 5_000],
    sample: (random, nodes, { clockBound }) => ({
      type: 'drift-clock',
      node: pickRandom(random, nodes),
      rate: sampleClockRate(random, clockBound),
      offsetMs: sampleLogUniform(random, 1, 100_000),
      forMs: sampleLogUniform(random, 500, 30_000),
    }),
  },
  'clock-jumps': {
    chance: 0.3,
    everyMs: [500, 8_000],
    sample: (random, nodes) => ({
      type: 'jump-clock',
      node: pickRandom(random, nodes),
      byMs: sampleLogUniform(random, 5, 60_000),
    }),
  },
  pauses: {
    chance: 0.3,
    everyMs: [500, 8_000],
    sample: (random, nodes) => ({
      type: 'pause',
      node: pickRandom(random, nodes),
      forMs: sampleLogUniform(random, 20, 6_000),
    }),
  },
  throttling: {
    chance: 0.3,
    everyMs: [500, 8_000],
    sample: (random, nodes) => ({
      type: 'throttle',
      node: pickRandom(random, nodes),
      everyMs: sampleLogUniform(random, 10, 2_000),
      forMs: sampleLogUniform(random, 200, 8_000),
    }),
  },
  freezing: {
    chance: 0.35,
    everyMs: [500, 8_000],
    sample: (random, nodes) => ({
      type: 'freeze',
      node: pickRandom(random, nodes),
      forMs: sampleLogUniform(random, 20, 10_000),
    }),
  },
  sleeping: {
    chance: 0.3,
    everyMs: [1_500, 8_000],
    sample: (random, nodes) => ({
      type: 'sleep',
      node: nextBoolean(random, 0.5) ? pickRandom(random, nodes) : null,
      forMs: sampleLogUniform(random, minSleepMs, 10_000),
      offlineMs: sampleLogUniform(random, 100, 4_000),
    }),
  },
  controls: {
    chance: 0.4,
    everyMs: [1_000, 5_000],
    sample: (random) => {
      const command = pickRandom(random, [
        'speed',
        'speed',
        'speed',
        'speed',
        'pause',
        'pause',
        'stop',
      ] as const);
      const speed = pickRandom(random, [1 / 2, 1 / 4, 1 / 10, slowMotion.speed]);
      const maxMs = command === 'speed' && speed === slowMotion.speed ? slowMotion.maxMs : 3_000;
      return {
        type: 'control',
        command,
        speed,
        forMs: sampleUniform(random, 100, maxMs),
        seed: nextUint32(random),
      };
    },
  },
  timeouts: {
    chance: 0.4,
    everyMs: [300, 3_000],
    sample: (random) => ({
      type: 'tune-timeouts',
      at: pickRandom(random, ['all', 'all', 'leader', 'followers'] as const),
      minTimeoutMs: nextBoolean(random, 0.6) ? sampleLogUniform(random, 150, maxTunedTimeoutMs) : 0,
      cutLeaderMs: nextBoolean(random, 0.3) ? sampleUniform(random, 200, maxTunedTimeoutMs) : 0,
    }),
  },
  'stable-periods': {
    chance: 0.4,
    everyMs: [2_000, 10_000],
    sample: (random) => ({ type: 'stable-period', seed: nextUint32(random) }),
  },
};

/**
 * Samples the faults of one run, sorted by time. Each fault kind has its own random generator, so disabling
 * one kind does not change the others.
 */
export function sampleFaultSchedule(
  seed: number,
  nodes: readonly NodeId[],
  budget: FaultBudget,
  allowed: ReadonlySet<FaultKind>,
): ScheduledFault[] {
  const clockBound = budget.respectsClockBound ? budget.clockBound : null;
  const swarm = { ...sampleSwarmParameters(seed, allowed), clockBound };
  const jumps = clockBound === null || clockBound.jumps;
  const actions = scheduledFaultKinds
    .filter((kind) => allowed.has(kind) && (jumps || kind !== 'clock-jumps'))
    .flatMap((kind) => sampleActions(seed, kind, nodes, swarm));
  return [...actions, ...sampleLosses(seed, budget, allowed)].sort((a, b) => a.atMs - b.atMs);
}

function sampleSwarmParameters(
  seed: number,
  allowed: ReadonlySet<FaultKind>,
): Omit<SwarmParameters, 'clockBound'> {
  const random = seedRandom(seed, 'nemesis');
  const tornChance = nextBoolean(random, 0.5) ? sampleUniform(random, 0, 1) : 0;
  const oneWayChance = nextBoolean(random, 0.5) ? sampleUniform(random, 0, 1) : 0;
  const downMs = sampleLogUniform(random, 50, 3_000);
  return { tornChance: allowed.has('torn') ? tornChance : 0, oneWayChance, downMs };
}

function sampleActions(
  seed: number,
  kind: ScheduledFaultKind,
  nodes: readonly NodeId[],
  swarm: SwarmParameters,
): ScheduledFault[] {
  const { chance, everyMs, sample } = faultProfiles[kind];
  const random = seedRandom(seed, kind === 'stable-periods' ? stablePeriodsLabel : kind);
  // These kinds keep their full probability in mild seeds, because a run without leader changes tests little.
  const intensity = ['leader-cuts', 'sleeping', 'controls', 'timeouts'].includes(kind)
    ? 1
    : sampleFaultIntensity(seed);
  if (!nextBoolean(random, chance * intensity)) return [];
  const meanMs = sampleLogUniform(random, ...everyMs);
  const actions: ScheduledFault[] = [];
  for (
    let atMs = sampleExponential(random, meanMs);
    atMs < maxFaultPhaseMs;
    atMs += sampleExponential(random, meanMs)
  ) {
    actions.push({ id: `${kind}-${actions.length + 1}`, atMs, fault: sample(random, nodes, swarm) });
  }
  return actions;
}

/**
 * Samples a fault that isolates the leader, either at an arbitrary moment or in the middle of a leadership
 * transfer.
 */
function sampleLeaderCut(random: RandomState, nodes: readonly NodeId[]): InjectedFault {
  const forMs = sampleLogUniform(random, 100, 4_000);
  const to = pickRandom(random, nodes);
  return nextBoolean(random, 0.5)
    ? { type: 'transfer-leadership', to, forMs }
    : { type: 'cut-leader', forMs };
}

/**
 * Samples how many pending writes survive a crash. It draws the same random numbers even if none may survive,
 * so that the rest of the schedule is unaffected.
 */
function sampleSurvivingWrites(random: RandomState, { tornChance }: SwarmParameters): number {
  const count = nextInt(random, 1, maxSurvivingWrites);
  return nextBoolean(random, tornChance) ? count : 0;
}

function sampleLosses(
  seed: number,
  { gone }: FaultBudget,
  allowed: ReadonlySet<FaultKind>,
): ScheduledFault[] {
  const random = seedRandom(seed, 'losses');
  return gone.flatMap(({ node, how }, i): ScheduledFault[] => {
    // Sample before filtering, so that disabling one kind does not change the other.
    const atMs = sampleExponential(random, goneAfterMs);
    const type = how === 'lost-disks' ? 'lose-disk' : 'leave-down';
    return allowed.has(how) ? [{ id: `${how}-${i + 1}`, atMs, fault: { type, node } }] : [];
  });
}
