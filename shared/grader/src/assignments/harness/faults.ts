import type { Formats } from './formats.js';
import { Nemesis, type RandomFaultKind } from './nemesis.js';
import type { TestCluster } from './test-cluster.js';

export type { RandomFaultKind };

/**
 * The standard sequence of tests for an assignment, in which each test adds one kind of fault. The ids are
 * keys of `HarnessText.stages`.
 */
export const faultStages = [
  { id: 'no-faults', faults: [] },
  { id: 'message-faults', faults: ['messages'] },
  { id: 'partitions', faults: ['messages', 'partitions'] },
  { id: 'crashes', faults: ['messages', 'partitions', 'crashes'] },
] as const;

/** Starts all nodes and runs them under random faults. Afterwards, all nodes are running and connected. */
export function runWithFaults<F extends Formats>(
  cluster: TestCluster<F>,
  kinds: readonly RandomFaultKind[],
  durationMs: number,
): void {
  if (kinds.length > 0) new Nemesis(cluster, kinds, cluster.nowMs + durationMs).start();
  cluster.start();
  cluster.runFor(durationMs);
  cluster.network.clearFaults();
  cluster.start();
}
