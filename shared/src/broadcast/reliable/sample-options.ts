import { nextChance, nextLogUniformInt, type RandomState } from '../../core/index.js';
import { sampleDetectorOptions } from '../../detector/index.js';
import { minSyncEveryMs, optionSpecs, parseOptions, type ReliableOptions } from './options.js';

/** Samples random options for one simulation, covering every variant and the full range of each limit. */
export function sampleOptions(random: RandomState): ReliableOptions {
  const sample = (
    name: 'windowMax' | 'pendingMax' | 'storeMax' | 'storeBytesMax' | 'payloadBytesMax',
  ): number => nextLogUniformInt(random, optionSpecs[name].min, optionSpecs[name].max);
  const storeBytesMax = sample('storeBytesMax');
  return parseOptions({
    uniform: nextChance(random, 0.5),
    fifo: nextChance(random, 0.5),
    eager: nextChance(random, 0.3),
    retransmitMs: nextLogUniformInt(random, optionSpecs.retransmitMs.min, optionSpecs.retransmitMs.max),
    // Without periodic digests, missed messages are recovered only by retransmission, relaying and the
    // digests sent on connection.
    syncEveryMs: nextChance(random, 0.5)
      ? 0
      : nextLogUniformInt(random, minSyncEveryMs, optionSpecs.syncEveryMs.max),
    windowMax: sample('windowMax'),
    pendingMax: sample('pendingMax'),
    storeMax: nextChance(random, 0.5) ? optionSpecs.storeMax.defaultValue : sample('storeMax'),
    storeBytesMax,
    payloadBytesMax: Math.min(sample('payloadBytesMax'), Math.floor(storeBytesMax / 2)),
    detector: sampleDetectorOptions(random),
  });
}
