import { nextInt, pickRandom, type RandomState } from '../../core/index.js';
import type { Formats } from '../harness/formats.js';
import { maxExtraDelayMs } from '../harness/network.js';
import type { TestCluster } from '../harness/test-cluster.js';
import { sampleValues } from './values.js';

type BroadcastCluster = Pick<TestCluster, 'nodes' | 'random' | 'scheduleOptional'> & {
  request(node: string, body: { type: 'broadcast'; value: string }): string;
};

/**
 * Returns a random broadcast request. There are only three values, so that broadcasts often share a value.
 */
export function sampleBroadcast(random: RandomState) {
  return { type: 'broadcast', value: pickRandom(random, sampleValues.slice(0, 3)) } as const;
}

/** Schedules `count` broadcasts at random times within `durationMs`, from random nodes among `origins`. */
export function scheduleBroadcasts(
  cluster: BroadcastCluster,
  count: number,
  durationMs: number,
  origins = cluster.nodes,
): void {
  const { random } = cluster;
  for (let i = 0; i < count; i++) {
    const [origin, request] = [pickRandom(random, origins), sampleBroadcast(random)];
    cluster.scheduleOptional(nextInt(random, 1, durationMs), () => cluster.request(origin, request));
  }
}

/**
 * Checks liveness twice: once now, and once after the messages in flight have arrived, because those messages
 * can cause more work.
 */
export function expectCompletion<F extends Formats>(cluster: TestCluster<F>, deadlineMs: number): void {
  cluster.expectProgress(deadlineMs);
  cluster.runFor(maxExtraDelayMs + cluster.network.latencyMs.max);
  cluster.expectProgress(deadlineMs);
}
