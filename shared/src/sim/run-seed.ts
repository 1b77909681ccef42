import {
  type AnyProtocol,
  crashesTolerated,
  type NodeId,
  nextChance,
  nextInt,
  nextUint32,
  pick,
  seedRandom,
} from '../core/index.js';
import type { ByzantineStrategy } from '../faults/index.js';
import type { TraceEvent } from '../trace/index.js';
import type { FaultAction } from './actions.js';
import { type FaultBudget, sampleFaultBudget } from './budget.js';
import {
  type ByzantineNodes,
  exceedsByzantineBound,
  noByzantineNodes,
  sampleByzantineNodes,
  sampleExcessByzantineNodes,
} from './byzantine-nodes.js';
import { takeCheckpoints } from './checkpoints.js';
import { runDetectorSeed } from './detector/run-seed.js';
import { standaloneDetector } from './detector/standalone.js';
import type { FaultKind } from './fault-kinds.js';
import { HostileClient } from './hostile-client.js';
import { LogWorkload } from './log-workload.js';
import { MembershipChanges, sampleMembershipPlan, sampleVoters } from './membership.js';
import { Nemesis } from './nemesis.js';
import { PayloadWorkload } from './payload-workload.js';
import { maxFaultyMs, sampleFaultSchedule } from './schedule.js';
import { SessionClients } from './session-clients.js';
import { StablePeriod } from './stable-period.js';
import { sampleSwarmPlan } from './swarm.js';
import { TraceHash } from './trace-hash.js';
import type { TranscriptLog } from './transcript-log.js';
import { type SeedOutcome, type SeedVerdict, violated, type Workload } from './workload-types.js';
import { nodeIds, SimulatedCluster, type SimulationViolation } from './world.js';

/** Time allowed after the faults end for conflicting prepared requests to be executed. */
const divergenceWaitMs = 5_000;
/**
 * Maximum time by which a single-decree workload starts before a fault: a few round trips plus think time.
 */
const maxLeadTimeMs = 200;
/** Every nth seed runs with tracing on, as a live runtime does. Nothing else differs. */
const tracedEvery = 10;
const hostileChance = 0.25;
/** The invariants that are violated when correct nodes execute or choose different values. */
const disagreementInvariants: ReadonlySet<string> = new Set([
  'agreement',
  'equal-stores',
  'one-value-chosen',
]);

/**
 * Fraction of runs with users of watches and ephemeral entries. The other runs have no session traffic that
 * could mask a stalled server.
 */
const sessionClientsChance = 0.3;

export type SeedOptions = {
  readonly protocol: AnyProtocol;
  readonly nodes: number;
  readonly seed: number;
  /** Number of process steps with faults enabled. The healing phase is additional. */
  readonly steps: number;
  /** Virtual time at which the faults end even if steps remain. The default and maximum is one minute. */
  readonly untilMs?: number | undefined;
  readonly faults: ReadonlySet<FaultKind>;
  /** Ids of the sampled fault actions to perform. By default all are performed. */
  readonly actions?: ReadonlySet<string> | undefined;
  readonly transcript?: TranscriptLog | undefined;
  /** Receives the runtimes' trace events as they are emitted. */
  readonly onTrace?: ((events: readonly TraceEvent[], world: SimulatedCluster) => void) | undefined;
  /**
   * Overrides the sampled Byzantine nodes. `beyond` selects one more colluding node than the protocol
   * tolerates, and the run then continues until two correct nodes disagree or it ends.
   */
  readonly byzantineNodes?: ByzantineNodes | 'beyond' | undefined;
  /** Whether to checkpoint all runtimes mid-run and verify that restored ones behave identically. */
  readonly checkpoints?: boolean | undefined;
};

export type SeedReport = {
  readonly seed: number;
  readonly verdict: SeedVerdict;
  /** The violated invariant: one of the protocol's, or one of the simulator's own (see `sentenceOf`). */
  readonly invariant: string | null;
  readonly violation: SimulationViolation | null;
  /** All violated invariants in order. There can be several only if the Byzantine bound was exceeded. */
  readonly violatedInvariants: readonly string[];
  readonly reason: string;
  readonly steps: number;
  readonly virtualMs: number;
  /** The time at which the faults ended. */
  readonly faultyMs: number;
  readonly operations: number;
  /** Number of writes that were answered, or of broadcasts that were accepted. */
  readonly acknowledged: number;
  /** The fault actions that were performed, in order. */
  readonly schedule: readonly FaultAction[];
  /** The Byzantine nodes and their strategies. */
  readonly byzantineNodes: { readonly [node: NodeId]: readonly ByzantineStrategy[] };
  /** The nodes against which some node holds proof of equivocation. */
  readonly provenByzantine: readonly NodeId[];
  /** Number of successful reconfigurations and leadership transfers. */
  readonly changes: number;
  /** Number of runtimes that were checkpointed. */
  readonly checkpoints: number;
  readonly hash: string;
};

/**
 * Runs one seed. With `checkpoints`, runs it twice without Byzantine nodes, restores from the checkpoints the
 * second time, and requires identical executions and traces. Throws the same errors as `runOnce`.
 */
export function runSeed(options: SeedOptions): SeedReport {
  if (options.checkpoints !== true) return runOnce(options, null);
  if (options.protocol === standaloneDetector)
    throw new RangeError('checkpoints need a protocol run: the detector alone has none');
  const run = (shouldRestore: boolean): { readonly report: SeedReport; readonly traceHash: string } => {
    const traceHash = new TraceHash();
    const onTrace = (events: readonly TraceEvent[]): void => traceHash.add(JSON.stringify(events));
    const isTraced = options.seed % tracedEvery === 0;
    const correctOptions = {
      ...options,
      byzantineNodes: noByzantineNodes,
      onTrace: isTraced ? onTrace : undefined,
    };
    return { report: runOnce(correctOptions, shouldRestore), traceHash: traceHash.digest() };
  };
  const before = run(false);
  const after = run(true);
  const isSame = before.report.hash === after.report.hash && before.traceHash === after.traceHash;
  const reason = 'runtimes restored from checkpoints behaved or traced differently';
  return isSame ? after.report : { ...after.report, ...violated('checkpoints', reason) };
}

/**
 * Runs one seed: faults and load, then healing and liveness checks, then the check of the clients' history.
 * Throws a `RangeError` if an action id is not in the seed's schedule, or if Byzantine nodes are requested
 * for a protocol without a message mutator.
 */
function runOnce(options: SeedOptions, shouldRestore: boolean | null): SeedReport {
  if (options.byzantineNodes === 'beyond' && options.protocol.mutator === undefined) {
    throw new RangeError('this protocol does not support Byzantine nodes: it has no message mutator');
  }
  if (options.protocol === standaloneDetector) return runDetectorSeed(options);
  const run = sampleRun(options);
  const { protocol, seed, steps } = options;
  const { world, budget, byzantineNodes } = run;
  for (const node of world.nodes) node.start();
  const workload = startWorkload(options, run);
  const hostile = run.isHostile ? new HostileClient(world, protocol, seed) : null;
  let isLast = false;
  const nemesis = new Nemesis(
    world,
    selectActions(run.sampled, options.actions),
    (periodSeed, ended) =>
      StablePeriod.begin({ ...run, protocol, workload, seed: periodSeed, isLast, ended }) !== null,
  );
  const changes = new MembershipChanges(world, run.membership, seedRandom(seed, 'changes'));
  const checkpoints = shouldRestore === null ? 0 : takeCheckpoints(world, seed, steps, shouldRestore);
  world.run(Math.min(options.untilMs ?? maxFaultyMs, maxFaultyMs), steps);
  const faultyMs = world.scheduler.nowMs;
  for (const activity of [workload, changes, hostile]) activity?.stop();
  awaitStablePeriod(world, nemesis);
  isLast = true;
  if (endsWithStablePeriod(options)) nemesis.startStablePeriod(nextUint32(seedRandom(seed, 'last lull')));
  awaitStablePeriod(world, nemesis);
  nemesis.stop();
  const goneCount = world.nodes.length - world.remaining.length;
  const hasViolation = options.byzantineNodes === 'beyond' && world.violation !== null;
  if (hasViolation) world.run(world.scheduler.nowMs + divergenceWaitMs, Number.POSITIVE_INFINITY);
  const checked = (hasViolation ? world.violationOutcome : null) ?? workload.check(budget, nemesis.done);
  const exceedsBound = exceedsByzantineBound(
    protocol,
    run.protocolOptions,
    run.initialVoters,
    byzantineNodes,
    goneCount,
  );
  const outcome: SeedOutcome = exceedsBound ? { ...checked, verdict: 'too-many-byzantine' } : checked;
  const report: SeedReport = {
    seed,
    ...outcome,
    violation: world.violation,
    violatedInvariants: [
      ...new Set([...world.violatedInvariants, ...(outcome.invariant === null ? [] : [outcome.invariant])]),
    ],
    steps: world.steps,
    virtualMs: world.scheduler.nowMs,
    faultyMs,
    operations: workload.operations,
    acknowledged: workload.acknowledged,
    schedule: nemesis.done,
    byzantineNodes: Object.fromEntries(
      [...byzantineNodes].map(([node, { strategies }]) => [node, strategies]),
    ),
    provenByzantine: world.provenByzantine,
    changes: changes.done,
    checkpoints,
    hash: world.hash.digest(),
  };
  if (options.onTrace !== undefined) world.drainTraces();
  return report;
}

/** Samples a seed's configuration and creates its simulation, with no node started yet. */
function sampleRun(options: SeedOptions) {
  const { protocol, seed, faults, transcript = null, onTrace } = options;
  const nodes = nodeIds(options.nodes);
  const { network, diskLatencyMaxMs, ...load } = sampleSwarmPlan(seed, faults);
  const protocolOptions = protocol.faultModel.sampleOptions(seedRandom(seed, 'options'));
  const initialVoters = sampleVoters(protocol, protocolOptions, nodes, seed);
  const tolerated =
    protocol.faultModel.maxCrashes?.(initialVoters.length, protocolOptions) ??
    crashesTolerated(initialVoters.length);
  // A log protocol does not depend on its observers, so only voters are lost permanently.
  const needed = protocol.kind === 'log' ? initialVoters : nodes;
  const budget = sampleFaultBudget(
    seed,
    needed,
    protocol.faultModel.clocks?.(protocolOptions) ?? null,
    tolerated,
  );
  const sampled = sampleFaultSchedule(seed, nodes, budget, faults);
  const byzantineNodes = selectByzantineNodes(options, protocolOptions, initialVoters, budget);
  const membership = sampleMembershipPlan(protocol, initialVoters, seed, budget);
  const { voters } = membership;
  const isHostile =
    faults.has('hostile-clients') && nextChance(seedRandom(seed, 'hostile clients'), hostileChance);
  const world = new SimulatedCluster({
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
    stopOnInvariants: options.byzantineNodes === 'beyond' ? disagreementInvariants : null,
  });
  const sampledRun = {
    world,
    protocolOptions,
    initialVoters,
    voters,
    budget,
    sampled,
    byzantineNodes,
    membership,
  };
  return { ...sampledRun, load, isHostile, diskLatencyMaxMs };
}

function startWorkload(options: SeedOptions, run: ReturnType<typeof sampleRun>): Workload {
  const { world, load, sampled, protocolOptions, membership } = run;
  const { kind, faultModel } = options.protocol;
  const users = seedRandom(options.seed, 'workload');
  if (kind === 'log') {
    const owners = seedRandom(options.seed, 'owners');
    if (!nextChance(owners, sessionClientsChance)) return new LogWorkload(world, load, users);
    // Raft dissertation, section 4.2.3: a removed server that is unaware of its removal may depose one leader
    // after another.
    const expectsExpiry =
      membership.changeEveryMs === 0 ||
      faultModel.links?.(protocolOptions).toleratesPartialConnectivity !== false;
    return new LogWorkload(world, load, users, new SessionClients(world, owners, expectsExpiry));
  }
  return new PayloadWorkload(world, load, users, { kind, fromMs: firstRequestMs(options, sampled) });
}

/**
 * Returns when the users start. A single decision takes so few round trips that it would rarely meet a fault,
 * so it starts just before one. Other workloads start immediately.
 */
function firstRequestMs({ protocol, seed }: SeedOptions, sampled: readonly FaultAction[]): number {
  if (protocol.kind !== 'decision' || sampled.length === 0) return 0;
  const random = seedRandom(seed, 'first request');
  return Math.max(0, pick(random, sampled).atMs - nextInt(random, 0, maxLeadTimeMs));
}

/**
 * Returns whether the run ends with a stable period. Half of the single-decree runs do not, so that pending
 * proposals must finish without new requests.
 */
function endsWithStablePeriod({ protocol, seed, faults }: SeedOptions): boolean {
  return faults.has('stable-periods') && (protocol.kind !== 'decision' || nextChance(seedRandom(seed, 'lull'), 0.5));
}

function awaitStablePeriod(world: SimulatedCluster, nemesis: Nemesis): void {
  world.run(Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY, () => !nemesis.isStable);
}

function selectByzantineNodes(
  { protocol, seed, faults, byzantineNodes }: SeedOptions,
  protocolOptions: unknown,
  voters: readonly NodeId[],
  budget: FaultBudget,
): ByzantineNodes {
  if (byzantineNodes === 'beyond') return sampleExcessByzantineNodes(seed, protocol, voters, budget);
  if (byzantineNodes !== undefined) return byzantineNodes;
  return faults.has('byzantine')
    ? sampleByzantineNodes(seed, protocol, protocolOptions, voters, budget)
    : noByzantineNodes;
}

function selectActions(
  sampled: readonly FaultAction[],
  ids: ReadonlySet<string> | undefined,
): readonly FaultAction[] {
  if (ids === undefined) return sampled;
  const known = new Set(sampled.map(({ id }) => id));
  for (const id of ids) {
    if (!known.has(id)) throw new RangeError(`with these faults, the seed's schedule has no action ${id}`);
  }
  return sampled.filter(({ id }) => ids.has(id));
}
