import { DetectorChecker } from '@quorate/checkers/detector/checker.js';
import type { AnyProtocol, Protocol } from '@quorate/protocols/core';
import {
  type DetectorMessage,
  type DetectorOptions,
  type DetectorState,
  describeDetectorMessage,
  failureDetector,
  maxDetectionTimeMs,
  parseDetectorMessage,
  parseDetectorOptions,
} from '@quorate/protocols/detector';
import { sampleDetectorOptions } from '../samplers/detector.js';
import type { SeedCluster } from '../seeds/seed-cluster.js';
import type { SimulatedProtocol } from '../verification.js';
import { createViolationOutcome, type SeedOutcome, type Workload } from '../workloads/workload-types.js';

const standalone: Protocol<DetectorState, object, DetectorMessage, DetectorOptions> = {
  name: 'detector',
  // It takes no requests and has no store.
  kind: 'broadcast',
  instances: { server: { process: failureDetector, runsAt: 'all' } },
  voters: {
    min: 1,
    max: 256,
    canChange: false,
  },
  parseOptions: parseDetectorOptions,
  freeClusterOptions: () => ({}),
  parseMessage: parseDetectorMessage,
  senderOf: () => 'participant',
  describe: describeDetectorMessage,
  faultModel: {},
  invariants: {},
};

/** The failure detector alone, wrapped as a protocol so that it can be simulated. */
export const standaloneDetector: SimulatedProtocol = {
  ...standalone,
  createChecker: () => new DetectorChecker(),
  sampleOptions: sampleDetectorOptions,
};

/** Returns whether a protocol is `standaloneDetector` or a variant of it. */
export function isStandaloneDetector({ parseMessage }: AnyProtocol): boolean {
  return parseMessage === parseDetectorMessage;
}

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
export function createDetectorWorkload(cluster: SeedCluster): Workload {
  return { operations: 0, acknowledged: 0, stop: () => undefined, check: () => check(cluster) };
}

function check(cluster: SeedCluster): SeedOutcome {
  const { scheduler, nodes, options } = cluster;
  const isQuiet = (): boolean => cluster.atQuiescence() === null;
  const untilMs = scheduler.nowMs + healingMs(parseDetectorOptions(options.protocolOptions), nodes.length);
  // Messages still in transit when the faults end may disturb the first correct state.
  while (cluster.run(untilMs, isQuiet)) {
    const isDisturbed = cluster.run(scheduler.nowMs + stableForMs, () => !isQuiet());
    if (!isDisturbed) break;
  }
  if (cluster.violationOutcome !== null) return cluster.violationOutcome;
  const missed = cluster.atQuiescence();
  if (missed === null) return { verdict: 'clean', invariant: null, reason: '' };
  const { invariant, node, reason } = missed;
  return createViolationOutcome(invariant, `${invariant} at ${node}, after all faults had ended: ${reason}`);
}
