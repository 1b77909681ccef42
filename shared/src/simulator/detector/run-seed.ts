import { seedRandom } from '../../core/index.js';
import { type DetectorOptions, maxDetectionTimeMs, parseDetectorOptions } from '../../detector/index.js';
import { sampleFaultBudget } from '../faults/budget.js';
import { Nemesis } from '../faults/nemesis.js';
import { maxFaultPhaseMs, sampleFaultSchedule } from '../faults/schedule.js';
import type { SeedSimulationOptions, SeedSimulationReport } from '../seeds/run-seed.js';
import { sampleFaultAndLoadPlan } from '../seeds/swarm.js';
import { createSimulatedNodeIds, SimulatedCluster } from '../world.js';

/** How long the detector's output must remain correct. */
const stableForMs = 5_000;

/**
 * Returns how long the failure detector may take to become correct after faults end, in ms. Correct means
 * that it suspects exactly the lost nodes. The time is longer if the detector monitors only a few nodes at
 * once.
 */
function healingMs(options: DetectorOptions, nodes: number): number {
  const { heartbeatMs, indirectTimeoutMs, confirmAfterMs, rotateMs, watchedMax } = options;
  const turnMs =
    maxDetectionTimeMs(options) +
    indirectTimeoutMs +
    confirmAfterMs +
    4 * heartbeatMs +
    (watchedMax < nodes ? rotateMs : 0);
  return 2 * turnMs * (1 + Math.ceil(nodes / watchedMax));
}

type Verdict = Pick<SeedSimulationReport, 'verdict' | 'invariant' | 'reason'>;

/**
 * Simulates the failure detector alone under random faults. After the faults end, it must suspect exactly the
 * lost nodes.
 */
export function simulateFailureDetector(options: SeedSimulationOptions): SeedSimulationReport {
  const { protocol, seed, steps, faults } = options;
  const nodes = createSimulatedNodeIds(options.nodes);
  const { network, diskLatencyMaxMs } = sampleFaultAndLoadPlan(seed, faults);
  const protocolOptions = parseDetectorOptions(
    protocol.faultModel.sampleOptions(seedRandom(seed, 'options')),
  );
  const drawn = sampleFaultSchedule(seed, nodes, sampleFaultBudget(seed, nodes), faults);
  const world = new SimulatedCluster({
    protocol,
    nodes,
    voters: nodes,
    seed,
    network,
    diskLatencyMaxMs,
    protocolOptions,
    transcript: options.transcript ?? null,
  });
  for (const node of world.nodes) node.start();
  const { actions } = options;
  const nemesis = new Nemesis(
    world,
    actions === undefined ? drawn : drawn.filter(({ id }) => actions.has(id)),
  );
  world.run(Math.min(options.untilMs ?? maxFaultPhaseMs, maxFaultPhaseMs), steps);
  const faultyMs = world.scheduler.nowMs;
  nemesis.stop();
  const verdict = check(world, healingMs(protocolOptions, nodes.length));
  return {
    seed,
    ...verdict,
    violation: world.violation,
    violatedInvariants: verdict.invariant === null ? [] : [verdict.invariant],
    steps: world.steps,
    virtualMs: world.scheduler.nowMs,
    faultyMs,
    operations: 0,
    acknowledged: 0,
    schedule: nemesis.done,
    byzantineNodes: {},
    provenByzantine: [],
    changes: 0,
    checkpoints: 0,
    hash: world.hash.digest(),
  };
}

function check(world: SimulatedCluster, withinMs: number): Verdict {
  const { scheduler } = world;
  const isQuiet = (): boolean => world.atQuiescence() === null;
  const untilMs = scheduler.nowMs + withinMs;
  // Messages still in transit when the faults end may disturb the first correct state.
  while (world.run(untilMs, Number.POSITIVE_INFINITY, isQuiet)) {
    const isDisturbed = world.run(scheduler.nowMs + stableForMs, Number.POSITIVE_INFINITY, () => !isQuiet());
    if (!isDisturbed) break;
  }
  const { violation } = world;
  if (violation !== null) {
    const where = `${violation.invariant} at ${violation.node}, ${violation.atMs.toFixed(1)} ms, step ${violation.step}`;
    return { verdict: 'violated', invariant: violation.invariant, reason: `${where}: ${violation.reason}` };
  }
  const missed = world.atQuiescence();
  if (missed === null) return { verdict: 'clean', invariant: null, reason: '' };
  const reason = `${missed.invariant} at ${missed.node}, after all faults had ended: ${missed.reason}`;
  return { verdict: 'violated', invariant: missed.invariant, reason };
}
