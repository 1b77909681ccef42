import { sampleClientOptions } from '@quorate/protocols/common/client';
import { nextBoolean, nextInt, pickRandom, type RandomState } from '@quorate/protocols/core';
import { type MultiPaxosOptions, parseOptions } from '@quorate/protocols/multi-paxos/options.js';

/** Samples Multi-Paxos options for a simulation, favouring small messages, windows and logs. */
export function sampleMultiPaxosOptions(random: RandomState): MultiPaxosOptions {
  const electionTimeoutMinMs = nextInt(random, 100, 400);
  return parseOptions({
    electionTimeoutMinMs,
    electionTimeoutMaxMs: electionTimeoutMinMs + nextInt(random, 50, 400),
    heartbeatMs: nextInt(random, 5, Math.floor(electionTimeoutMinMs / 2)),
    leaseReads: nextBoolean(random, 0.6),
    clockDriftPercent: pickRandom(random, [0, 10, 50]),
    window: pickRandom(random, [1, 2, 8, 1_024]),
    valuesPerMessageMax: pickRandom(random, [1, 2, 8, 512]),
    bytesPerMessageMax: pickRandom(random, [1_024, 128 * 1024]),
    snapshotEverySlots: pickRandom(random, [1, 5, 20, 100, 4_096]),
    snapshotTrailingSlots: pickRandom(random, [0, 3, 20, 512]),
    pendingRequestsMax: pickRandom(random, [64, 4_096]),
    ...sampleClientOptions(random),
  });
}
