import { nextBoolean, nextInt, pickRandom, type RandomState, shuffled } from '@quorate/protocols/core';
import type { Formats } from '../harness/formats.js';
import { maxExtraDelayMs } from '../harness/network.js';
import type { TestCluster } from '../harness/test-cluster.js';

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

// The keys and values below are chosen to expose code that works only for ordinary words.

export const sampleValues = [
  'pizza',
  'bulgogi',
  'tacos',
  'sushi',
  'curry',
  'falafel',
  'pho',
  'paella',
] as const;

/**
 * Groups of strings that a careless program loses, or confuses with each other. Each fits `shortText`. Names such
 * as `constructor` are left out, so that a program may use a plain object as a map.
 */
const awkwardGroups: readonly (readonly string[])[] = [
  ['', ' ', '0'],
  ['', 'null', 'undefined'],
  ['1', '01', '1.0'],
  ['pizza', 'Pizza', 'pizza '],
  ['a:b|c,d/e-f_g#h i', 'a', 'a:b|c,d/e-f_g#h j'],
  ['불고기', '🍕', '"a"\\\n'],
  ['a', 'b', 'c'].map((last) => last.padStart(198, 'long ')),
];

export const awkwardTexts: readonly string[] = [...new Set(awkwardGroups.flat())];

/**
 * Returns `count` distinct strings to use as the keys or values of one run. A quarter of the samples contain only
 * ordinary words. In the others, strings that are easily confused are adjacent.
 */
export function sampleTexts(random: RandomState, count: number): string[] {
  const groups = nextBoolean(random, 0.25) ? [] : shuffled(random, awkwardGroups);
  const texts = new Set([...groups, sampleValues].flatMap((group) => shuffled(random, group)));
  while (texts.size < count) texts.add(`${pickRandom(random, sampleValues)} ${texts.size}`);
  return [...texts].slice(0, count);
}
