import {
  type IntegerOptionSpec,
  nextBoolean,
  nextFloat,
  pickRandom,
  power,
  type RandomState,
} from '@quorate/protocols/core';
import {
  type GossipOptions,
  limits,
  minAntiEntropyIntervalMs,
  optionSpecs,
  parseOptions,
} from '@quorate/protocols/gossip/options.js';

/** Samples random gossip options for one simulation from their full ranges. */
export function sampleGossipOptions(random: RandomState): GossipOptions {
  const sampled: { [name: string]: unknown } = {};
  const { variant: _, staggerMs, fanOutMax, fanOutAmong, ...numbersAndFlags } = optionSpecs;
  for (const [name, option] of Object.entries<IntegerOptionSpec | boolean>({ ...numbersAndFlags, ...limits }))
    sampled[name] = typeof option === 'boolean' ? nextBoolean(random, 0.4) : sampleNumber(random, option);
  const antiEntropyMs = Number(sampled['antiEntropyMs']);
  const options = parseOptions({
    ...sampled,
    variant: pickRandom(random, ['plumtree', 'plumtree', 'plumtree', 'plumtree', 'flooding', 'fan-out']),
    fanOutAmong: pickRandom(random, fanOutAmong),
    passiveWalkLength: Math.min(Number(sampled['passiveWalkLength']), Number(sampled['activeWalkLength'])),
    antiEntropyMs: antiEntropyMs === 0 ? 0 : Math.max(antiEntropyMs, minAntiEntropyIntervalMs),
    storedBytesMax: Math.max(Number(sampled['storedBytesMax']), Number(sampled['payloadBytesMax'])),
  });
  // The checks of an overlay assume that a node pushes to every eager neighbour.
  const limit = options.variant === 'fan-out' ? sampleNumber(random, fanOutMax) : options.fanOutMax;
  return { ...options, fanOutMax: limit, staggerMs: sampleNumber(random, staggerMs) };
}

/**
 * Picks a random value for a numeric option. Half of the time it is the default. Otherwise it is the minimum,
 * the maximum or a log-uniform value between them.
 */
function sampleNumber(random: RandomState, { defaultValue, min, max }: IntegerOptionSpec): number {
  if (nextBoolean(random, 0.5)) return defaultValue;
  if (nextBoolean(random, 0.4)) return pickRandom(random, [min, max]);
  const lowest = Math.max(1, min);
  return Math.round(lowest * power(max / lowest, nextFloat(random)));
}
