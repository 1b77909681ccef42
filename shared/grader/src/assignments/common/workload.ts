import { nextInt, pickRandom, type RandomState } from '@quorate/protocols/core';
import type { Formats } from '../harness/formats.js';
import { maxExtraDelayMs } from '../harness/network.js';
import type { TestCluster } from '../harness/test-cluster.js';
import { sampleValues } from './values.js';

/** The length of an outage that outlasts any timeout after which a program might give up or discard state. */
export const longOutageMs = 600_000;

/** The longest interval that counts as once per second. The slack allows for jitter and polled deadlines. */
export const secondWithSlackMs = 1_400;

/**
 * Returns a function that reports whether the program has since performed this many actions, or a comparable
 * amount of other work. A long test ends early for a program with short timers or a large state.
 */
export function allowWork(
  { budget: { usage } }: Pick<TestCluster, 'budget'>,
  actions: number,
): () => boolean {
  const measure = () => usage.actions + usage.characters / 1_000 + usage.fuel / 10_000;
  const limit = measure() + actions;
  return () => measure() > limit;
}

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
