import { nextBoolean, nextLogUniformInt, type RandomState } from '@quorate/protocols/core';
import {
  limits,
  minDigestIntervalMs,
  optionSpecs,
  parseOptions,
  type ReliableBroadcastOptions,
} from '@quorate/protocols/reliable/options.js';
import { sampleDetectorOptions } from './detector.js';

/**
 * Samples random options for one simulation, covering all combinations of uniform, FIFO and eager broadcast
 * and the full range of each limit.
 */
export function sampleReliableOptions(random: RandomState): ReliableBroadcastOptions {
  const sample = (name: keyof typeof limits): number =>
    nextLogUniformInt(random, limits[name].min, limits[name].max);
  const storeBytesMax = sample('storeBytesMax');
  return parseOptions({
    uniform: nextBoolean(random, 0.5),
    fifo: nextBoolean(random, 0.5),
    eager: nextBoolean(random, 0.3),
    retransmitMs: nextLogUniformInt(random, optionSpecs.retransmitMs.min, optionSpecs.retransmitMs.max),
    // Without periodic digests, missed messages are recovered only by retransmission, relaying and the
    // digests sent on connection.
    syncEveryMs: nextBoolean(random, 0.5)
      ? 0
      : nextLogUniformInt(random, minDigestIntervalMs, optionSpecs.syncEveryMs.max),
    windowMax: sample('windowMax'),
    pendingMax: sample('pendingMax'),
    storeMax: nextBoolean(random, 0.5) ? limits.storeMax.defaultValue : sample('storeMax'),
    storeBytesMax,
    payloadBytesMax: Math.min(sample('payloadBytesMax'), Math.floor(storeBytesMax / 2)),
    detector: sampleDetectorOptions(random),
  });
}
