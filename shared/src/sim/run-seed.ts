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
import type { Strategy } from '../faults/index.js';
import type { TraceEvent } from '../trace/index.js';
import type { FaultAction } from './actions.js';
import { drawBudget, type FaultBudget } from './budget.js';
import { detectorAlone } from './detector/alone.js';
import { runDetectorSeed } from './detector/run-seed.js';
import type { FaultKind } from './fault-kinds.js';
import { HostileClient } from './hostile-client.js';
import { takeImages } from './images.js';
import { drawLiars, drawLiarsBeyond, isBeyondLiars, type Liars, nobodyLies } from './liars.js';
import { LogTrial } from './log-trial.js';
import { Lull } from './lull.js';
import { drawMembership, drawVoters, MembershipChanges } from './membership.js';
import { Nemesis } from './nemesis.js';
import { Owners } from './owners.js';
import { PayloadTrial } from './payload-trial.js';
import { drawSchedule, faultyMsMax } from './schedule.js';
import { drawPlan } from './swarm.js';
import { TraceHash } from './trace-hash.js';
import type { TranscriptLog } from './transcript-log.js';
import { type Outcome, type SeedVerdict, type Trial, violated } from './trial.js';
import { type Fall, nodeIds, World } from './world.js';

/** Time allowed after the faults end for conflicting prepared requests to be executed. */
const misleadingMs = 5_000;
/**
 * Maximum time by which a single-decree workload starts before a fault: a few round trips plus think time.
 */
const beforeFaultMsMax = 200;
/** Every nth seed runs with tracing on, as a live runtime does. Nothing else differs. */
const tracedEvery = 10;
const hostileChance = 0.25;
/** The invariants that are violated when correct nodes execute or choose different values. */
const disagreement: ReadonlySet<string> = new Set(['agreement', 'equal-stores', 'one-value-chosen']);

/**
 * Fraction of runs with users of watches and ephemeral entries. The other runs have no session traffic that
 * could mask a stalled server.
 */
const ownersChance = 0.3;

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
  readonly onTrace?: ((events: readonly TraceEvent[], world: World) => void) | undefined;
  /**
   * Overrides the sampled Byzantine nodes. `beyond` selects one more colluding node than the protocol
   * tolerates, and the run then continues until two correct nodes disagree or it ends.
   */
  readonly liars?: Liars | 'beyond' | undefined;
  /** Whether to checkpoint all runtimes mid-run and verify that restored ones behave identically. */
  readonly images?: boolean | undefined;
};

export type SeedReport = {
  readonly seed: number;
  readonly verdict: SeedVerdict;
  /** The violated invariant: one of the protocol's, or one of the simulator's own (see `sentenceOf`). */
  readonly rule: string | null;
  readonly fall: Fall | null;
  /** All violated invariants in order. There can be several only if the Byzantine bound was exceeded. */
  readonly fallen: readonly string[];
  readonly why: string;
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
  readonly liars: { readonly [node: NodeId]: readonly Strategy[] };
  /** The nodes against which some node holds proof of equivocation. */
  readonly proven: readonly NodeId[];
  /** Number of successful reconfigurations and leadership transfers. */
  readonly changes: number;
  /** Number of runtimes that were checkpointed. */
  readonly images: number;
  readonly hash: string;
};

/**
 * Runs one seed. With `checkpoints`, runs it twice without Byzantine nodes, restores from the checkpoints the
 * second time, and requires identical executions and traces. Throws the same errors as `runOnce`.
 */
export function runSeed(options: SeedOptions): SeedReport {
  if (options.images !== true) return runOnce(options, null);
  if (options.protocol === detectorAlone)
    throw new RangeError('checkpoints need a protocol run: the detector alone has none');
  const run = (takesUp: boolean): { readonly report: SeedReport; readonly told: string } => {
    const told = new TraceHash();
    const onTrace = (events: readonly TraceEvent[]): void => told.add(JSON.stringify(events));
    const isTraced = options.seed % tracedEvery === 0;
    const honest = { ...options, liars: nobodyLies, onTrace: isTraced ? onTrace : undefined };
    return { report: runOnce(honest, takesUp), told: told.digest() };
  };
  const before = run(false);
  const after = run(true);
  const isSame = before.report.hash === after.report.hash && before.told === after.told;
  const why = 'runtimes restored from checkpoints behaved or traced differently';
  return isSame ? after.report : { ...after.report, ...violated('images', why) };
}

/**
 * Runs one seed: faults and load, then healing and liveness checks, then the check of the clients' history.
 * Throws a `RangeError` if an action id is not in the seed's schedule, or if Byzantine nodes are requested
 * for a protocol without a message mutator.
 */
function runOnce(options: SeedOptions, takesUp: boolean | null): SeedReport {
  if (options.liars === 'beyond' && options.protocol.forgery === undefined) {
    throw new RangeError('this protocol does not support Byzantine nodes: it has no message mutator');
  }
  if (options.protocol === detectorAlone) return runDetectorSeed(options);
  const run = drawRun(options);
  const { protocol, seed, steps } = options;
  const { world, budget, liars } = run;
  for (const node of world.nodes) node.start();
  const trial = beginLoad(options, run);
  const hostile = run.isHostile ? new HostileClient(world, protocol, seed) : null;
  let isLast = false;
  const nemesis = new Nemesis(
    world,
    chosen(run.drawn, options.actions),
    (lull, ended) => Lull.begin({ ...run, protocol, trial, seed: lull, isLast, ended }) !== null,
  );
  const changes = new MembershipChanges(world, run.membership, seedRandom(seed, 'changes'));
  const images = takesUp === null ? 0 : takeImages(world, seed, steps, takesUp);
  world.run(Math.min(options.untilMs ?? faultyMsMax, faultyMsMax), steps);
  const faultyMs = world.scheduler.nowMs;
  for (const those of [trial, changes, hostile]) those?.stop();
  awaitLull(world, nemesis);
  isLast = true;
  if (endsWithLull(options)) nemesis.lull(nextUint32(seedRandom(seed, 'last lull')));
  awaitLull(world, nemesis);
  nemesis.stop();
  const goneCount = world.nodes.length - world.remaining.length;
  const isMisled = options.liars === 'beyond' && world.fall !== null;
  if (isMisled) world.run(world.scheduler.nowMs + misleadingMs, Number.POSITIVE_INFINITY);
  const judged = (isMisled ? world.fallen : null) ?? trial.judge(budget, nemesis.done);
  const isBeyond = isBeyondLiars(protocol, run.protocolOptions, run.begun, liars, goneCount);
  const outcome: Outcome = isBeyond ? { ...judged, verdict: 'too-many-liars' } : judged;
  const report: SeedReport = {
    seed,
    ...outcome,
    fall: world.fall,
    fallen: [...new Set([...world.rulesFallen, ...(outcome.rule === null ? [] : [outcome.rule])])],
    steps: world.steps,
    virtualMs: world.scheduler.nowMs,
    faultyMs,
    operations: trial.operations,
    acknowledged: trial.acknowledged,
    schedule: nemesis.done,
    liars: Object.fromEntries([...liars].map(([node, { strategies }]) => [node, strategies])),
    proven: world.proven,
    changes: changes.done,
    images,
    hash: world.hash.digest(),
  };
  if (options.onTrace !== undefined) world.hearOut();
  return report;
}

/** Samples a seed's configuration and creates its simulation, with no node started yet. */
function drawRun(options: SeedOptions) {
  const { protocol, seed, faults, transcript = null, onTrace } = options;
  const nodes = nodeIds(options.nodes);
  const { network, diskLatencyMaxMs, ...load } = drawPlan(seed, faults);
  const protocolOptions = protocol.bears.drawOptions(seedRandom(seed, 'options'));
  const begun = drawVoters(protocol, protocolOptions, nodes, seed);
  const tolerated = protocol.bears.crashes?.(begun.length, protocolOptions) ?? crashesTolerated(begun.length);
  // A log protocol does not depend on its observers, so only voters are lost permanently.
  const needed = protocol.kind === 'log' ? begun : nodes;
  const budget = drawBudget(seed, needed, protocol.bears.clocks?.(protocolOptions) ?? null, tolerated);
  const drawn = drawSchedule(seed, nodes, budget, faults);
  const liars = liarsOf(options, protocolOptions, begun, budget);
  const membership = drawMembership(protocol, begun, seed, budget);
  const { voters } = membership;
  const isHostile =
    faults.has('hostile-clients') && nextChance(seedRandom(seed, 'hostile clients'), hostileChance);
  const world = new World({
    protocol,
    nodes,
    voters,
    seed,
    network,
    diskLatencyMaxMs,
    protocolOptions,
    transcript,
    onTrace: onTrace ?? (seed % tracedEvery === 0 ? () => undefined : undefined),
    liars,
    keepsClocks: budget.keepsClocks,
    hearsHostile: isHostile,
    goesOnUntil: options.liars === 'beyond' ? disagreement : null,
  });
  const drawnRun = { world, protocolOptions, begun, voters, budget, drawn, liars, membership };
  return { ...drawnRun, load, isHostile, diskLatencyMaxMs };
}

function beginLoad(options: SeedOptions, run: ReturnType<typeof drawRun>): Trial {
  const { world, load, drawn, protocolOptions, membership } = run;
  const { kind, bears } = options.protocol;
  const users = seedRandom(options.seed, 'workload');
  if (kind === 'log') {
    const owners = seedRandom(options.seed, 'owners');
    if (!nextChance(owners, ownersChance)) return new LogTrial(world, load, users);
    // Raft dissertation, section 4.2.3: a removed server that is unaware of its removal may depose one leader
    // after another.
    const areMissed = membership.changeEveryMs === 0 || bears.links?.(protocolOptions).halfLinks !== false;
    return new LogTrial(world, load, users, new Owners(world, owners, areMissed));
  }
  return new PayloadTrial(world, load, users, { kind, fromMs: firstAskMs(options, drawn) });
}

/**
 * Returns when the users start. A single decision takes so few round trips that it would rarely meet a fault,
 * so it starts just before one. Other workloads start immediately.
 */
function firstAskMs({ protocol, seed }: SeedOptions, drawn: readonly FaultAction[]): number {
  if (protocol.kind !== 'decision' || drawn.length === 0) return 0;
  const random = seedRandom(seed, 'first request');
  return Math.max(0, pick(random, drawn).atMs - nextInt(random, 0, beforeFaultMsMax));
}

/**
 * Returns whether the run ends with a stable period. Half of the single-decree runs do not, so that pending
 * proposals must finish without new requests.
 */
function endsWithLull({ protocol, seed, faults }: SeedOptions): boolean {
  return faults.has('lulls') && (protocol.kind !== 'decision' || nextChance(seedRandom(seed, 'lull'), 0.5));
}

function awaitLull(world: World, nemesis: Nemesis): void {
  world.run(Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY, () => !nemesis.isLull);
}

function liarsOf(
  { protocol, seed, faults, liars }: SeedOptions,
  protocolOptions: unknown,
  voters: readonly NodeId[],
  budget: FaultBudget,
): Liars {
  if (liars === 'beyond') return drawLiarsBeyond(seed, protocol, voters, budget);
  if (liars !== undefined) return liars;
  return faults.has('liars') ? drawLiars(seed, protocol, protocolOptions, voters, budget) : nobodyLies;
}

function chosen(drawn: readonly FaultAction[], ids: ReadonlySet<string> | undefined): readonly FaultAction[] {
  if (ids === undefined) return drawn;
  const known = new Set(drawn.map(({ id }) => id));
  for (const id of ids) {
    if (!known.has(id)) throw new RangeError(`with these faults, the seed's schedule has no action ${id}`);
  }
  return drawn.filter(({ id }) => ids.has(id));
}
