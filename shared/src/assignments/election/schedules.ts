import { nextInt, shuffled } from '../../core/index.js';
import type { Formats } from '../harness/formats.js';
import type { TestCluster } from '../harness/test-cluster.js';

/** How long a cluster may take to make progress after the faults have stopped. */
export const recoveryMs = 5_000;

/** Fires election timers early and in pairs, so that candidates compete for the same term. */
export function scheduleElections<F extends Formats>(cluster: TestCluster<F>, durationMs: number): void {
  const { random, nodes } = cluster;
  for (let i = nextInt(random, 1, 4); i > 0; i--) {
    const timeMs = nextInt(random, 1, durationMs - 10);
    for (const node of shuffled(random, nodes).slice(0, 2))
      cluster.scheduleOptional(timeMs + nextInt(random, 0, 5), () => cluster.fireTimer(node, 'election'));
  }
}

/**
 * Tests that a vote survives a restart. n1 and n3 become candidates in the same term, and n3's vote request
 * reaches n2 after n2 has voted for n1 and restarted.
 */
export function runTwoCandidates<F extends Formats>(cluster: TestCluster<F>): void {
  cluster.holdTimers(['election']);
  cluster.network.route = ({ from, to }) => (from === 'n3' && to === 'n2' ? 'hold' : 'deliver');
  cluster.start();
  cluster.fireTimer('n1', 'election');
  cluster.fireTimer('n3', 'election');
  cluster.scheduleOptional(45, () => {
    cluster.crash('n2');
    cluster.start();
  });
  cluster.runFor(45);
  cluster.network.clearFaults();
  cluster.runFor(50);
  cluster.holdTimers([]);
}
