import { maxCommandsPerBatch } from '@quorate/protocols/commands';
import {
  hasChangedQuorum,
  maxToleratedCrashes,
  type NodeId,
  nextBoolean,
  nextInt,
  nextUint32,
  pickRandom,
  seedRandom,
} from '@quorate/protocols/core';
import type { AdversarySpec } from '@quorate/runtime/faults';
import type { TraceEvent } from '@quorate/runtime/trace';
import { Checkpoint } from '../checkpoint.js';
import type { SimulationViolation } from '../checks/invariant-monitor.js';
import { StablePeriod } from '../checks/stable-period.js';
import { createDetectorWorkload, isStandaloneDetector } from '../detector/standalone.js';
import type { ScheduledFault } from '../faults/actions.js';
import { type FaultBudget, sampleFaultBudget } from '../faults/budget.js';
import {
  type ByzantineNodes,
  exceedsByzantineBound,
  noByzantineNodes,
  sampleByzantineNodes,
  sampleExcessByzantineNodes,
} from '../faults/byzantine-nodes.js';
import type { FaultKind } from '../faults/fault-kinds.js';
import { HostileClient } from '../faults/hostile-client.js';
import { MembershipChangeDriver, sampleMembershipPlan, sampleVoters } from '../faults/membership.js';
import { Nemesis } from '../faults/nemesis.js';
import { maxFaultPhaseMs, sampleFaultSchedule } from '../faults/schedule.js';
import type { SimulatedProtocol } from '../verification.js';
import { BroadcastOrProposeWorkload } from '../workloads/broadcast-or-propose-workload.js';
import { LogWorkload } from '../workloads/log-workload.js';
import { PipeliningClients } from '../workloads/pipelining-clients.js';
import {
  createViolationOutcome,
  type SeedOutcome,
  type SeedVerdict,
  type Workload,
} from '../workloads/workload-types.js';
import { createSimulatedNodeIds, SeedCluster } from './seed-cluster.js';
import { sampleFaultAndLoadPlan, sampleProtocolOptions } from './swarm.js';
import type { TranscriptLog } from './transcript.js';

/**
 * How long a run with too many Byzantine nodes continues after its first violation. This gives the replicas
 * time to execute conflicting requests, so that their states visibly diverge.
 */
const divergenceWaitMs = 5_000;
/**
 * How long before a fault the proposals of a single-decree run may start, at most. It is short so that the
 * fault strikes while they are in progress.
 */
const maxLeadTimeMs = 200;
/** Tracing is enabled for one in this many seeds, so that simulations also exercise the tracing code. */
const tracedEvery = 10;
const rewindsPerRun = 8;
const hostileChance = 0.25;
/** The invariants that are violated when correct nodes execute or choose different values. */
const disagreementInvariants: ReadonlySet<string> = new Set([
  'agreement',
  'equal-stores',
  'one-value-chosen',
]);

/** Fraction of runs that check FIFO client order, if the protocol guarantees it. */
const pipeliningChance = 0.4;

export type SeedSimulationOptions = {
  readonly protocol: SimulatedProtocol;
  /** The protocol's options to use instead of those that the seed selects. Omitted ones have their defaults. */
  readonly protocolOptions?: object | undefined;
  readonly nodes: number;
  readonly seed: number;
  /**
   * Number of protocol steps to simulate while faults are injected. The fault-free phase that follows is not
   * counted.
   */
  readonly steps: number;
  /** Virtual time at which the faults end even if steps remain. The default and maximum is one minute. */
  readonly untilMs?: number | undefined;
  readonly faults: ReadonlySet<FaultKind>;
  /** Ids of the scheduled faults to inject. By default all are injected. */
  readonly actions?: ReadonlySet<string> | undefined;
  readonly transcript?: TranscriptLog | undefined;
  /** Receives the runtimes' trace events as they are emitted. */
  readonly onTrace?: ((events: readonly TraceEvent[], cluster: SeedCluster) => void) | undefined;
  /**
   * The Byzantine nodes to use instead of randomly chosen ones. `beyond` selects one more colluding node than
   * the protocol tolerates.
   */
  readonly byzantineNodes?: ByzantineNodes | 'beyond' | undefined;
  /** If set, only a violation of one of these invariants ends the run. By default, any violation ends it. */
  readonly stopOnInvariants?: ReadonlySet<string> | undefined;
  /** Whether to verify that restoring checkpoints in the middle of the run does not change it. */
  readonly checkpoints?: boolean | undefined;
};

export type SeedSimulationReport = {
  readonly seed: number;
  readonly verdict: SeedVerdict;
  /**
   * The name of the violated invariant, or null if there is none. It is one of the protocol's or one of the
   * simulator's own (see `describeInvariant`).
   */
  readonly invariant: string | null;
  readonly violation: SimulationViolation | null;
  /**
   * All violated invariants in order. There can be several only if more nodes were Byzantine than the
   * protocol tolerates.
   */
  readonly violatedInvariants: readonly string[];
  readonly reason: string;
  readonly steps: number;
  readonly virtualMs: number;
  /** The time at which the faults ended. */
  readonly faultyMs: number;
  readonly operations: number;
  /** Number of writes that were answered, or of broadcasts that were accepted. */
  readonly acknowledged: number;
  /** Number of answered writes that shared a log entry with the previous one. */
  readonly batched: number;
  /** The scheduled faults that were injected, in order. */
  readonly schedule: readonly ScheduledFault[];
  /** The Byzantine nodes and their strategies. */
  readonly byzantineNodes: { readonly [node: NodeId]: AdversarySpec['strategies'] };
  /** The nodes against which some node holds proof of equivocation. */
  readonly provenByzantine: readonly NodeId[];
  /** Number of successful reconfigurations and leadership transfers. */
  readonly changes: number;
  /** Number of checkpoints that were restored during the run. */
  readonly checkpoints: number;
  readonly hash: string;
};

/**
 * Runs the simulation that one random seed determines. If `checkpoints` is set, it also checks that saving
 * and restoring the nodes mid-run does not change the execution. Throws the same errors as `runOnce`.
 */
export function runSeedSimulation(options: SeedSimulationOptions): SeedSimulationReport {
  if (options.checkpoints !== true) return runOnce(options, null);
  const [expected, actual]: [string[], string[]] = [[], []];
  const tracedTo = (trace: string[]): SeedSimulationOptions => ({
    ...options,
    onTrace: options.seed % tracedEvery === 0 ? (events) => trace.push(JSON.stringify(events)) : undefined,
  });
  const { hash } = runOnce({ ...tracedTo(expected), transcript: undefined }, null);
  const report = runOnce(tracedTo(actual), actual);
  const isSame = report.hash === hash && actual.join() === expected.join();
  const reason = 'the run behaved or traced differently after a checkpoint was restored';
  return isSame ? report : { ...report, ...createViolationOutcome('checkpoints', reason) };
}

/**
 * Runs the simulation until the faults end. At random points it takes a checkpoint of `state`, runs ahead and
 * restores the checkpoint. Returns the number of checkpoints.
 */
function runWithRewinds(
  cluster: SeedCluster,
  state: object,
  seed: number,
  untilMs: number,
  steps: number,
): number {
  const random = seedRandom(seed, 'checkpoints');
  const runSomeSteps = (): void => {
    const lastStep = Math.min(steps, cluster.steps + nextInt(random, 1, steps / 4));
    cluster.run(untilMs, () => cluster.steps >= lastStep);
  };
  let count = 0;
  for (; count < rewindsPerRun && cluster.steps < steps; count++) {
    runSomeSteps();
    const checkpoint = new Checkpoint(state);
    runSomeSteps();
    checkpoint.restore();
  }
  return count;
}

/**
 * Runs one simulation: injects faults under client load, ends the faults, and checks liveness and the
 * clients' history. Throws a `RangeError` for an unknown fault id, or if the protocol does not support the
 * requested Byzantine nodes. If `rewoundTrace` is given, it is rewound together with the simulation.
 */
function runOnce(options: SeedSimulationOptions, rewoundTrace: string[] | null): SeedSimulationReport {
  if (options.byzantineNodes === 'beyond' && options.protocol.mutator === undefined) {
    throw new RangeError('this protocol does not support Byzantine nodes: it has no message mutator');
  }
  const run = sampleRun(options);
  const { protocol, seed, steps } = options;
  const { cluster, budget, byzantineNodes } = run;
  for (const node of cluster.nodes) node.start();
  const workload = startWorkload(options, run);
  const pipelining = startPipeliningClients(options, cluster);
  const hostile = run.isHostile ? new HostileClient(cluster, protocol, seed) : null;
  let isLast = false;
  const nemesis = new Nemesis(
    cluster,
    selectActions(run.sampled, options.actions),
    (periodSeed, maxTunedTimeoutMs, ended) =>
      StablePeriod.begin({ ...run, protocol, workload, seed: periodSeed, maxTunedTimeoutMs, isLast, ended }),
  );
  const changes = new MembershipChangeDriver(cluster, run.membership, seedRandom(seed, 'changes'));
  const untilMs = Math.min(options.untilMs ?? maxFaultPhaseMs, maxFaultPhaseMs);
  const state = [run, workload, pipelining, hostile, nemesis, changes, rewoundTrace];
  const checkpoints = rewoundTrace === null ? 0 : runWithRewinds(cluster, state, seed, untilMs, steps);
  cluster.run(untilMs, () => cluster.steps >= steps);
  const faultyMs = cluster.scheduler.nowMs;
  for (const activity of [workload, pipelining, changes, hostile]) activity?.stop();
  awaitStablePeriod(cluster, nemesis);
  isLast = true;
  if (endsWithStablePeriod(options)) nemesis.startStablePeriod(nextUint32(seedRandom(seed, 'last lull')));
  awaitStablePeriod(cluster, nemesis);
  nemesis.stop();
  const goneCount = cluster.nodes.length - cluster.remaining.length;
  const hasViolation = options.byzantineNodes === 'beyond' && cluster.violation !== null;
  if (hasViolation) cluster.run(cluster.scheduler.nowMs + divergenceWaitMs);
  const checked = (hasViolation ? cluster.violationOutcome : null) ?? workload.check(budget, nemesis.done);
  const exceedsBound = exceedsByzantineBound(protocol, run.initialVoters, byzantineNodes, goneCount);
  const outcome: SeedOutcome = exceedsBound ? { ...checked, verdict: 'too-many-byzantine' } : checked;
  const report: SeedSimulationReport = {
    seed,
    ...outcome,
    violation: cluster.violation,
    violatedInvariants: [
      ...new Set([
        ...cluster.monitor.violations.map(({ invariant }) => invariant),
        ...(outcome.invariant === null ? [] : [outcome.invariant]),
      ]),
    ],
    steps: cluster.steps,
    virtualMs: cluster.scheduler.nowMs,
    faultyMs,
    operations: workload.operations,
    acknowledged: workload.acknowledged,
    batched: workload.batched ?? 0,
    schedule: nemesis.done,
    byzantineNodes: Object.fromEntries(
      [...byzantineNodes].map(([node, { strategies }]) => [node, strategies]),
    ),
    provenByzantine: cluster.monitor.provenByzantine,
    changes: changes.done,
    checkpoints,
    hash: cluster.hash.digest(),
  };
  if (options.onTrace !== undefined) cluster.drainTraces();
  return report;
}

/** Samples a seed's configuration and creates its simulation, with no node started yet. */
function sampleRun(options: SeedSimulationOptions) {
  const { protocol, seed, faults, transcript = null, onTrace } = options;
  const nodes = createSimulatedNodeIds(options.nodes);
  const { network, diskLatencyMaxMs, ...load } = sampleFaultAndLoadPlan(seed, faults);
  const protocolOptions = selectProtocolOptions(options);
  const isDetector = isStandaloneDetector(protocol);
  const initialVoters =
    isDetector || hasChangedQuorum(protocolOptions) ? nodes : sampleVoters(protocol, nodes, seed);
  const tolerated =
    protocol.faultModel.maxCrashes?.(initialVoters.length, protocolOptions) ??
    maxToleratedCrashes(initialVoters.length);
  const budget = sampleFaultBudget(
    seed,
    nodes,
    protocol.faultModel.clocks?.(protocolOptions) ?? null,
    tolerated,
  );
  const sampled = sampleFaultSchedule(seed, nodes, budget, faults);
  const byzantineNodes = selectByzantineNodes(options, initialVoters, budget);
  const membership = sampleMembershipPlan(protocol, initialVoters, seed, budget, protocolOptions);
  const { voters } = membership;
  const isHostile =
    !isDetector &&
    faults.has('hostile-clients') &&
    nextBoolean(seedRandom(seed, 'hostile clients'), hostileChance);
  const cluster = new SeedCluster({
    protocol,
    nodes,
    voters,
    seed,
    network,
    diskLatencyMaxMs,
    protocolOptions,
    transcript,
    onTrace: onTrace ?? (seed % tracedEvery === 0 ? () => undefined : undefined),
    byzantineNodes,
    respectsClockBound: budget.respectsClockBound,
    expectsHostileFrames: isHostile,
    stopOnInvariants:
      options.byzantineNodes === 'beyond' ? disagreementInvariants : (options.stopOnInvariants ?? null),
  });
  return {
    cluster,
    protocolOptions,
    initialVoters,
    voters,
    budget,
    sampled,
    byzantineNodes,
    membership,
    load,
    isHostile,
    diskLatencyMaxMs,
  };
}

function selectProtocolOptions({ protocol, protocolOptions, nodes, seed }: SeedSimulationOptions): unknown {
  return protocolOptions === undefined
    ? sampleProtocolOptions(protocol, nodes, seed)
    : protocol.parseOptions(protocolOptions);
}

/** Returns whether a seed has backlogs, and clients that batch commands and can queue a full batch. */
export function formsBatches(options: SeedSimulationOptions): boolean {
  const { protocol, seed, faults } = options;
  if (
    protocol.faultModel.maxByzantineNodes !== undefined ||
    !sampleFaultAndLoadPlan(seed, faults).hasBacklogs
  )
    return false;
  const client: { clientRequestsMax?: number; oneEntryPerCommand?: boolean } = Object(
    selectProtocolOptions(options),
  );
  return client.oneEntryPerCommand === false && (client.clientRequestsMax ?? 0) >= maxCommandsPerBatch;
}

function startPipeliningClients(
  { protocol, seed }: SeedSimulationOptions,
  cluster: SeedCluster,
): PipeliningClients | null {
  const random = seedRandom(seed, 'pipelining');
  const isChecked = protocol.invariants.hasFifoClientOrder === true && nextBoolean(random, pipeliningChance);
  return isChecked ? new PipeliningClients(cluster, random) : null;
}

function startWorkload(options: SeedSimulationOptions, run: ReturnType<typeof sampleRun>): Workload {
  const { cluster, load, sampled } = run;
  if (isStandaloneDetector(options.protocol)) return createDetectorWorkload(cluster);
  const { kind, faultModel } = options.protocol;
  const users = seedRandom(options.seed, 'workload');
  if (kind === 'log') {
    // PBFT's client does not form batches of commands.
    const clients = faultModel.maxByzantineNodes === undefined ? load : { ...load, hasBacklogs: false };
    return new LogWorkload(cluster, clients, users);
  }
  if (kind === 'custom') throw new RangeError('users’ programs are tested by their assignments');
  return new BroadcastOrProposeWorkload(cluster, load, users, {
    kind,
    fromMs: firstRequestMs(options, sampled),
  });
}

/**
 * Returns the time at which the simulated users start submitting. Single-decree consensus finishes so quickly
 * that it would rarely meet a fault, so its users start just before one. Other workloads start immediately.
 */
function firstRequestMs(
  { protocol, seed }: SeedSimulationOptions,
  sampled: readonly ScheduledFault[],
): number {
  if (protocol.kind !== 'decision' || sampled.length === 0) return 0;
  const random = seedRandom(seed, 'first request');
  return Math.max(0, pickRandom(random, sampled).atMs - nextInt(random, 0, maxLeadTimeMs));
}

/**
 * Returns whether the run ends by submitting test requests to check liveness. Half of the single-decree runs
 * do not, to check that pending proposals finish without the help of new requests.
 */
function endsWithStablePeriod({ protocol, seed, faults }: SeedSimulationOptions): boolean {
  return (
    faults.has('stable-periods') &&
    (protocol.kind !== 'decision' || nextBoolean(seedRandom(seed, 'lull'), 0.5))
  );
}

function awaitStablePeriod(cluster: SeedCluster, nemesis: Nemesis): void {
  cluster.run(Number.POSITIVE_INFINITY, () => !nemesis.isStable);
}

function selectByzantineNodes(
  { protocol, seed, faults, byzantineNodes }: SeedSimulationOptions,
  voters: readonly NodeId[],
  budget: FaultBudget,
): ByzantineNodes {
  if (byzantineNodes === 'beyond') return sampleExcessByzantineNodes(seed, protocol, voters, budget);
  if (byzantineNodes !== undefined) return byzantineNodes;
  return faults.has('byzantine') ? sampleByzantineNodes(seed, protocol, voters, budget) : noByzantineNodes;
}

function selectActions(
  sampled: readonly ScheduledFault[],
  ids: ReadonlySet<string> | undefined,
): readonly ScheduledFault[] {
  if (ids === undefined) return sampled;
  const known = new Set(sampled.map(({ id }) => id));
  for (const id of ids) {
    if (!known.has(id)) throw new RangeError(`with these faults, the seed's schedule has no action ${id}`);
  }
  return sampled.filter(({ id }) => ids.has(id));
}
