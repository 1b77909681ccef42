import * as bestEffort from '@quorate/protocols/best-effort/options.js';
import {
  type IntegerOptionSpec,
  nextBoolean,
  nextFloat,
  nextLogUniformInt,
  pickRandom,
  power,
  type RandomState,
} from '@quorate/protocols/core';
import * as gossip from '@quorate/protocols/gossip/options.js';
import * as reliable from '@quorate/protocols/reliable/options.js';
import { sampleDetectorOptions } from './detector.js';

/** Samples random options for one simulation, each from its full range. */
export function sampleBestEffortOptions(random: RandomState): bestEffort.BestEffortOptions {
  const sample = (name: keyof typeof bestEffort.limits): number =>
    nextLogUniformInt(random, bestEffort.limits[name].min, bestEffort.limits[name].max);
  return bestEffort.parseOptions({
    // Without retransmission messages may be lost, so few properties can be checked.
    retransmitMs: nextBoolean(random, 0.3)
      ? 0
      : nextLogUniformInt(random, bestEffort.minRetransmitMs, bestEffort.optionSpecs.retransmitMs.max),
    windowMax: sample('windowMax'),
    pendingMax: sample('pendingMax'),
    payloadBytesMax: sample('payloadBytesMax'),
  });
}

/**
 * Samples random options for one simulation, covering all combinations of uniform, FIFO and eager broadcast
 * and the full range of each limit.
 */
export function sampleReliableOptions(random: RandomState): reliable.ReliableBroadcastOptions {
  const sample = (name: keyof typeof reliable.limits): number =>
    nextLogUniformInt(random, reliable.limits[name].min, reliable.limits[name].max);
  const storeBytesMax = sample('storeBytesMax');
  return reliable.parseOptions({
    uniform: nextBoolean(random, 0.5),
    fifo: nextBoolean(random, 0.5),
    eager: nextBoolean(random, 0.3),
    retransmitMs: nextLogUniformInt(
      random,
      reliable.optionSpecs.retransmitMs.min,
      reliable.optionSpecs.retransmitMs.max,
    ),
    // Without periodic digests, missed messages are recovered only by retransmission, relaying and the
    // digests sent on connection.
    syncEveryMs: nextBoolean(random, 0.5)
      ? 0
      : nextLogUniformInt(random, reliable.minDigestIntervalMs, reliable.optionSpecs.syncEveryMs.max),
    windowMax: sample('windowMax'),
    pendingMax: sample('pendingMax'),
    storeMax: nextBoolean(random, 0.5) ? reliable.limits.storeMax.defaultValue : sample('storeMax'),
    storeBytesMax,
    payloadBytesMax: Math.min(sample('payloadBytesMax'), Math.floor(storeBytesMax / 2)),
    detector: sampleDetectorOptions(random),
  });
}

/** Samples random gossip options for one simulation from their full ranges. */
export function sampleGossipOptions(random: RandomState): gossip.GossipOptions {
  const sampled: { [name: string]: unknown } = {};
  const { variant: _, staggerMs, fanOutMax, fanOutAmong, ...numbersAndFlags } = gossip.optionSpecs;
  for (const [name, option] of Object.entries<IntegerOptionSpec | boolean>({
    ...numbersAndFlags,
    ...gossip.limits,
  }))
    sampled[name] = typeof option === 'boolean' ? nextBoolean(random, 0.4) : sampleNumber(random, option);
  const antiEntropyMs = Number(sampled['antiEntropyMs']);
  const options = gossip.parseOptions({
    ...sampled,
    variant: pickRandom(random, ['plumtree', 'plumtree', 'plumtree', 'plumtree', 'flooding', 'fan-out']),
    fanOutAmong: pickRandom(random, fanOutAmong),
    passiveWalkLength: Math.min(Number(sampled['passiveWalkLength']), Number(sampled['activeWalkLength'])),
    antiEntropyMs: antiEntropyMs === 0 ? 0 : Math.max(antiEntropyMs, gossip.minAntiEntropyIntervalMs),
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
