import { nextBoolean, nextInt, pickRandom, type RandomState } from '@quorate/protocols/core';
import { type PaxosOptions, parseOptions } from '@quorate/protocols/paxos/options.js';

/**
 * Samples Paxos options for a simulation. The backoff is never 0, because duelling proposers might then never
 * finish.
 */
export function samplePaxosOptions(random: RandomState): PaxosOptions {
  return parseOptions({
    proposers: nextBoolean(random, 0.3) ? nextInt(random, 1, 8) : 0,
    retryMs: nextInt(random, 20, pickRandom(random, [300, 5_000])),
    backoffMs: nextInt(random, 1, pickRandom(random, [100, 1_000])),
    askMs: nextInt(random, 20, pickRandom(random, [400, 2_000])),
    requestTimeoutMs: pickRandom(random, [1_000, 5_000, 60_000]),
  });
}
