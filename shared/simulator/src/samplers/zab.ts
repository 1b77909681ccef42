import { sampleClientOptions } from '@quorate/protocols/common/client';
import { nextInt, pickRandom, type RandomState } from '@quorate/protocols/core';
import {
  limits,
  maxTransactionsPerMessage,
  optionSpecs,
  parseOptions,
  type ZabOptions,
} from '@quorate/protocols/zab/options.js';

/**
 * Generates random ZAB options for a simulation. The limits on message size, in-flight messages and history
 * length are usually small, so that rare code paths run often.
 */
export function sampleZabOptions(random: RandomState): ZabOptions {
  const { tickMs, syncLimit, initLimit } = optionSpecs;
  const { bytesPerMessageMax } = limits;
  const sampledLimit = nextInt(random, syncLimit.min, pickRandom(random, [8, syncLimit.max]));
  return parseOptions({
    tickMs: nextInt(random, tickMs.min, pickRandom(random, [80, tickMs.max])),
    syncLimit: sampledLimit,
    initLimit: nextInt(random, sampledLimit, initLimit.max),
    transactionsPerMessageMax: pickRandom(random, [1, 2, 8, 512, maxTransactionsPerMessage]),
    bytesPerMessageMax: pickRandom(random, [
      bytesPerMessageMax.min,
      bytesPerMessageMax.defaultValue,
      bytesPerMessageMax.max,
    ]),
    inflightMessagesMax: pickRandom(random, [1, 2, 8, 256]),
    snapshotEveryTransactions: pickRandom(random, [1, 5, 20, 100, 4_096]),
    snapshotTrailingTransactions: pickRandom(random, [0, 3, 20, 512]),
    pendingRequestsMax: pickRandom(random, [64, 4_096]),
    outstandingMax: pickRandom(random, [64, 16_384]),
    ...sampleClientOptions(random),
  });
}
