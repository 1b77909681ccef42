import { nextChance, nextInt, pick, type RandomState } from '../../core/index.js';
import { sampleClientOptions } from '../client/index.js';
import { maxTransactionsPerMessage, optionSpecs, parseOptions, type ZabOptions } from './options.js';

/**
 * Samples ZAB options for a simulation. Most samples use small messages, windows and histories, so that rare
 * paths run often.
 */
export function sampleOptions(random: RandomState): ZabOptions {
  const { tickMs, syncLimit, initLimit, bytesPerMessageMax } = optionSpecs;
  const sampledLimit = nextInt(random, syncLimit.min, pick(random, [8, syncLimit.max]));
  return parseOptions({
    tickMs: nextInt(random, tickMs.min, pick(random, [80, tickMs.max])),
    syncLimit: sampledLimit,
    initLimit: nextInt(random, sampledLimit, initLimit.max),
    transactionsPerMessageMax: pick(random, [1, 2, 8, 512, maxTransactionsPerMessage]),
    bytesPerMessageMax: pick(random, [
      bytesPerMessageMax.min,
      bytesPerMessageMax.defaultValue,
      bytesPerMessageMax.max,
    ]),
    inflightMessagesMax: pick(random, [1, 2, 8, 256]),
    snapshotEveryTransactions: pick(random, [1, 5, 20, 100, 4_096]),
    snapshotTrailingTransactions: pick(random, [0, 3, 20, 512]),
    pendingRequestsMax: pick(random, [64, 4_096]),
    outstandingMax: pick(random, [64, 16_384]),
    ...sampleClientOptions(random),
    localReads: nextChance(random, 0.3),
  });
}
