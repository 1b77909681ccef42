import { sampleClientOptions } from '@quorate/protocols/common/client';
import { nextInt, pickRandom, type RandomState } from '@quorate/protocols/core';
import { maxWatermarkWindow } from '@quorate/protocols/pbft/messages.js';
import { type PbftOptions, parseOptions } from '@quorate/protocols/pbft/options.js';

/**
 * Samples random PBFT options for one simulation. It favours small limits and intervals, so that even a short
 * simulation reaches checkpoints and the high watermark.
 */
export function samplePbftOptions(random: RandomState): PbftOptions {
  const checkpointInterval = pickRandom(random, [1, 2, 4, 8, 16, 128, 256]);
  const viewTimeoutMs = nextInt(random, 60, 600);
  const viewTimeoutMaxMs = viewTimeoutMs * pickRandom(random, [2, 4, 8, 16]);
  return parseOptions({
    requestsPerBatchMax: pickRandom(random, [1, 2, 4, 64, 256]),
    bytesPerBatchMax: pickRandom(random, [1_024, 512 * 1024]),
    pipelineMax: pickRandom(random, [1, 2, 8, 32, 512]),
    checkpointInterval,
    window: Math.min(maxWatermarkWindow, checkpointInterval * pickRandom(random, [2, 2, 3, 4])),
    viewTimeoutMs,
    viewTimeoutMaxMs,
    statusMs: nextInt(random, 20, Math.floor(viewTimeoutMaxMs / 4)),
    fetchMs: nextInt(random, 100, pickRandom(random, [1_000, 10_000])),
    pendingRequestsMax: pickRandom(random, [128, 1_024]),
    ...sampleClientOptions(random),
  });
}
