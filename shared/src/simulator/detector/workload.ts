import { type DetectorOptions, maxDetectionTimeMs, parseDetectorOptions } from '../../detector/index.js';
import { createViolationOutcome, type SeedOutcome, type Workload } from '../workloads/workload-types.js';
import type { SimulatedCluster } from '../world.js';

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

/**
 * The workload of the failure detector alone, which takes no requests. After the faults end, the detector
 * must suspect exactly the lost nodes.
 */
export function createDetectorWorkload(world: SimulatedCluster): Workload {
  return { operations: 0, acknowledged: 0, stop: () => undefined, check: () => check(world) };
}

function check(world: SimulatedCluster): SeedOutcome {
  const { scheduler, nodes, initialConfig } = world;
  const isQuiet = (): boolean => world.atQuiescence() === null;
  const untilMs =
    scheduler.nowMs + healingMs(parseDetectorOptions(initialConfig.protocolOptions), nodes.length);
  // Messages still in transit when the faults end may disturb the first correct state.
  while (world.run(untilMs, Number.POSITIVE_INFINITY, isQuiet)) {
    const isDisturbed = world.run(scheduler.nowMs + stableForMs, Number.POSITIVE_INFINITY, () => !isQuiet());
    if (!isDisturbed) break;
  }
  if (world.violationOutcome !== null) return world.violationOutcome;
  const missed = world.atQuiescence();
  if (missed === null) return { verdict: 'clean', invariant: null, reason: '' };
  const { invariant, node, reason } = missed;
  return createViolationOutcome(invariant, `${invariant} at ${node}, after all faults had ended: ${reason}`);
}
