import { nextChance, nextMagnitude, type RandomState } from '../../core/index.js';
import { drawDetectorOptions } from '../../detector/index.js';
import { known, parseOptions, type ReliableOptions, syncEveryMsMin } from './options.js';

/** Samples random options for one simulation, covering every variant and the full range of each limit. */
export function drawOptions(random: RandomState): ReliableOptions {
  const draw = (
    name: 'windowMax' | 'pendingMax' | 'storeMax' | 'storeBytesMax' | 'payloadBytesMax',
  ): number => nextMagnitude(random, known[name].min, known[name].max);
  const storeBytesMax = draw('storeBytesMax');
  return parseOptions({
    uniform: nextChance(random, 0.5),
    fifo: nextChance(random, 0.5),
    eager: nextChance(random, 0.3),
    retransmitMs: nextMagnitude(random, known.retransmitMs.min, known.retransmitMs.max),
    // Without periodic digests, missed messages are recovered only by retransmission, relaying and the
    // digests sent on connection.
    syncEveryMs: nextChance(random, 0.5) ? 0 : nextMagnitude(random, syncEveryMsMin, known.syncEveryMs.max),
    windowMax: draw('windowMax'),
    pendingMax: draw('pendingMax'),
    storeMax: nextChance(random, 0.5) ? known.storeMax.byDefault : draw('storeMax'),
    storeBytesMax,
    payloadBytesMax: Math.min(draw('payloadBytesMax'), Math.floor(storeBytesMax / 2)),
    detector: drawDetectorOptions(random),
  });
}
