import { nextChance, nextInt, pick, type RandomState } from '../../core/index.js';
import { sampleClientOptions } from '../client/index.js';
import { maxWindow } from './messages.js';
import { type PbftOptions, parseOptions } from './options.js';

/**
 * Samples random PBFT options for one simulation. Small batches, windows and checkpoint intervals are
 * favoured, so that every run includes checkpoints, full windows and view changes. Timeouts are sampled
 * relative to each other, because scaling them all would only slow the same run down.
 */
export function sampleOptions(random: RandomState): PbftOptions {
  const checkpointInterval = pick(random, [1, 2, 4, 8, 16, 128, 256]);
  const viewTimeoutMs = nextInt(random, 60, 600);
  const viewTimeoutMaxMs = viewTimeoutMs * pick(random, [2, 4, 8, 16]);
  return parseOptions({
    requestsPerBatchMax: pick(random, [1, 2, 4, 64, 256]),
    bytesPerBatchMax: pick(random, [1_024, 512 * 1024]),
    pipelineMax: pick(random, [1, 2, 8, 32, 512]),
    checkpointInterval,
    window: Math.min(maxWindow, checkpointInterval * pick(random, [2, 2, 3, 4])),
    viewTimeoutMs,
    viewTimeoutMaxMs,
    statusMs: nextInt(random, 20, Math.floor(viewTimeoutMaxMs / 4)),
    fetchMs: nextInt(random, 100, pick(random, [1_000, 10_000])),
    pendingRequestsMax: pick(random, [128, 1_024]),
    readOnlyOptimisation: nextChance(random, 0.3),
    tentativeExecution: nextChance(random, 0.4),
    ...sampleClientOptions(random),
  });
}
