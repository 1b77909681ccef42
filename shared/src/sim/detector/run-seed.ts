import { seedRandom } from '../../core/index.js';
import { type DetectorOptions, parseDetectorOptions, silenceMaxMs } from '../../detector/index.js';
import { drawBudget } from '../budget.js';
import { Nemesis } from '../nemesis.js';
import type { SeedOptions, SeedReport } from '../run-seed.js';
import { drawSchedule, faultyMsMax } from '../schedule.js';
import { drawPlan } from '../swarm.js';
import { nodeIds, World } from '../world.js';

/** How long the detector's output must remain correct. */
const stayingMs = 5_000;

/**
 * Returns the time within which exactly the lost nodes must be suspected. If only some nodes are monitored at
 * once, it covers a full rotation and the re-probing of wrongly suspected nodes.
 */
function healingMs(options: DetectorOptions, nodes: number): number {
  const { heartbeatMs, indirectTimeoutMs, confirmAfterMs, rotateMs, watchedMax } = options;
  const turnMs =
    silenceMaxMs(options) +
    indirectTimeoutMs +
    confirmAfterMs +
    4 * heartbeatMs +
    (watchedMax < nodes ? rotateMs : 0);
  return 2 * turnMs * (1 + Math.ceil(nodes / watchedMax));
}

type Verdict = Pick<SeedReport, 'verdict' | 'rule' | 'why'>;

/**
 * Runs one seed of the standalone detector: faults, then healing, after which it must be complete and
 * accurate.
 */
export function runDetectorSeed(options: SeedOptions): SeedReport {
  const { protocol, seed, steps, faults } = options;
  const nodes = nodeIds(options.nodes);
  const { network, diskLatencyMaxMs } = drawPlan(seed, faults);
  const protocolOptions = parseDetectorOptions(protocol.bears.drawOptions(seedRandom(seed, 'options')));
  const drawn = drawSchedule(seed, nodes, drawBudget(seed, nodes), faults);
  const world = new World({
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
  world.run(Math.min(options.untilMs ?? faultyMsMax, faultyMsMax), steps);
  const faultyMs = world.scheduler.nowMs;
  nemesis.stop();
  const verdict = judge(world, healingMs(protocolOptions, nodes.length));
  return {
    seed,
    ...verdict,
    fall: world.fall,
    fallen: verdict.rule === null ? [] : [verdict.rule],
    steps: world.steps,
    virtualMs: world.scheduler.nowMs,
    faultyMs,
    operations: 0,
    acknowledged: 0,
    schedule: nemesis.done,
    liars: {},
    proven: [],
    changes: 0,
    images: 0,
    hash: world.hash.digest(),
  };
}

function judge(world: World, withinMs: number): Verdict {
  const { scheduler } = world;
  const isQuiet = (): boolean => world.atQuiescence() === null;
  const untilMs = scheduler.nowMs + withinMs;
  // Messages still in transit when the faults end may disturb the first correct state.
  while (world.run(untilMs, Number.POSITIVE_INFINITY, isQuiet)) {
    const isDisturbed = world.run(scheduler.nowMs + stayingMs, Number.POSITIVE_INFINITY, () => !isQuiet());
    if (!isDisturbed) break;
  }
  const { fall } = world;
  if (fall !== null) {
    const where = `${fall.rule} at ${fall.node}, ${fall.atMs.toFixed(1)} ms, step ${fall.step}`;
    return { verdict: 'violated', rule: fall.rule, why: `${where}: ${fall.why}` };
  }
  const missed = world.atQuiescence();
  if (missed === null) return { verdict: 'clean', rule: null, why: '' };
  const why = `${missed.rule} at ${missed.node}, after all faults had ended: ${missed.why}`;
  return { verdict: 'violated', rule: missed.rule, why };
}
