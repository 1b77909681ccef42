import { type ClientOptions, clientOptionSpecs } from '@quorate/protocols/common/client';
import { nextBoolean, nextInt, pickRandom, type RandomState } from '@quorate/protocols/core';
import * as multiPaxos from '@quorate/protocols/multi-paxos/options.js';
import * as paxos from '@quorate/protocols/paxos/options.js';
import { maxWatermarkWindow } from '@quorate/protocols/pbft/messages.js';
import * as pbft from '@quorate/protocols/pbft/options.js';
import * as raft from '@quorate/protocols/raft/options.js';
import * as zab from '@quorate/protocols/zab/options.js';

/**
 * Samples Paxos options for a simulation. The backoff is never 0, because duelling proposers might then never
 * finish.
 */
export function samplePaxosOptions(random: RandomState): paxos.PaxosOptions {
  return paxos.parseOptions({
    proposers: nextBoolean(random, 0.3) ? nextInt(random, 1, 8) : 0,
    retryMs: nextInt(random, 20, pickRandom(random, [300, 5_000])),
    backoffMs: nextInt(random, 1, pickRandom(random, [100, 1_000])),
    askMs: nextInt(random, 20, pickRandom(random, [400, 2_000])),
    requestTimeoutMs: pickRandom(random, [1_000, 5_000, 60_000]),
  });
}

/** Samples Multi-Paxos options for a simulation, favouring small messages, windows and logs. */
export function sampleMultiPaxosOptions(random: RandomState): multiPaxos.MultiPaxosOptions {
  const electionTimeoutMinMs = nextInt(random, 100, 400);
  return multiPaxos.parseOptions({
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

/**
 * Probability that a randomly sampled Raft option is set to its minimum or maximum. About half of all
 * simulations have at least one such option.
 */
const extremeChance = 0.05;
const optionsWithExtremes = [
  'commitNoticeMs',
  'entriesPerMessageMax',
  'bytesPerMessageMax',
  'inflightMessagesMax',
  'inflightBytesMax',
  'snapshotEveryEntries',
  'snapshotTrailingEntries',
  'pendingRequestsMax',
  'uncommittedEntriesMax',
  'uncommittedBytesMax',
  'catchUpRoundsMax',
] as const;

/**
 * Samples random Raft options for a simulation. It favours small size limits, so that rare code paths run
 * often. The election timeout is always randomised, because split votes could otherwise repeat for ever
 * (section 5.2).
 */
export function sampleRaftOptions(random: RandomState): raft.RaftOptions {
  const times = sampleRaftTimeouts(random);
  const usual = {
    commitNoticeMs: nextInt(random, 0, 10),
    entriesPerMessageMax: pickRandom(random, [1, 2, 8, 512]),
    bytesPerMessageMax: pickRandom(random, [1_024, 128 * 1024]),
    inflightMessagesMax: pickRandom(random, [1, 2, 4, 16]),
    inflightBytesMax: pickRandom(random, [1_024, 16_384, 1024 * 1024]),
    snapshotEveryEntries: pickRandom(random, [5, 20, 100, 4_096]),
    snapshotTrailingEntries: pickRandom(random, [0, 3, 20, 512]),
    pendingRequestsMax: pickRandom(random, [64, 4_096]),
    uncommittedEntriesMax: pickRandom(random, [64, 16_384]),
    uncommittedBytesMax: pickRandom(random, [1_024, 1024 * 1024]),
    catchUpRoundsMax: pickRandom(random, [1, 3, 10]),
  };
  for (const name of optionsWithExtremes) {
    const { min, max } = { ...raft.optionSpecs, ...raft.limits }[name];
    if (nextBoolean(random, extremeChance)) usual[name] = pickRandom(random, [min, max]);
  }
  const checkQuorum = nextBoolean(random, 0.8);
  const preVote = nextBoolean(random, 0.7);
  return raft.parseOptions({
    ...times,
    ...usual,
    ...sampleClientOptions(random),
    preVote,
    checkQuorum,
    leaderNoOp: pickRandom(random, raft.optionSpecs.leaderNoOp),
  });
}

function sampleRaftTimeouts(random: RandomState): Partial<raft.RaftOptions> {
  const isLong = nextBoolean(random, 0.3);
  const usualMs = isLong ? nextInt(random, 300, 1_500) : nextInt(random, 100, 300);
  const electionTimeoutMinMs = nextBoolean(random, extremeChance)
    ? raft.optionSpecs.electionTimeoutMinMs.min
    : usualMs;
  // With a wide timeout range, a partitioned leader stays in its role long after it is replaced. Only
  // ReadIndex then prevents stale reads.
  const isWide = nextBoolean(random, 0.4);
  const spreadMs = isWide ? nextInt(random, 300, 2_000) : nextInt(random, 20, 300);
  const heartbeatMaxMs = Math.floor(electionTimeoutMinMs / 2);
  return {
    electionTimeoutMinMs,
    electionTimeoutMaxMs: electionTimeoutMinMs + spreadMs,
    heartbeatMs: nextBoolean(random, 0.2)
      ? heartbeatMaxMs
      : nextInt(
          random,
          Math.max(raft.optionSpecs.heartbeatMs.min, Math.ceil(heartbeatMaxMs / 5)),
          heartbeatMaxMs,
        ),
    snapshotInstallTimeoutMs: nextBoolean(random, extremeChance)
      ? raft.limits.snapshotInstallTimeoutMs.min
      : nextInt(random, 200, 2_000),
    catchUpTimeoutMs: nextBoolean(random, extremeChance)
      ? raft.limits.catchUpTimeoutMs.min
      : nextInt(random, 500, 30_000),
  };
}

/**
 * Generates random ZAB options for a simulation. The limits on message size, in-flight messages and history
 * length are usually small, so that rare code paths run often.
 */
export function sampleZabOptions(random: RandomState): zab.ZabOptions {
  const { tickMs, syncLimit, initLimit } = zab.optionSpecs;
  const { bytesPerMessageMax } = zab.limits;
  const sampledLimit = nextInt(random, syncLimit.min, pickRandom(random, [8, syncLimit.max]));
  return zab.parseOptions({
    tickMs: nextInt(random, tickMs.min, pickRandom(random, [80, tickMs.max])),
    syncLimit: sampledLimit,
    initLimit: nextInt(random, sampledLimit, initLimit.max),
    transactionsPerMessageMax: pickRandom(random, [1, 2, 8, 512, zab.maxTransactionsPerMessage]),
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

/**
 * Samples random PBFT options for one simulation. It favours small limits and intervals, so that even a short
 * simulation reaches checkpoints and the high watermark.
 */
export function samplePbftOptions(random: RandomState): pbft.PbftOptions {
  const checkpointInterval = pickRandom(random, [1, 2, 4, 8, 16, 128, 256]);
  const viewTimeoutMs = nextInt(random, 60, 600);
  const viewTimeoutMaxMs = viewTimeoutMs * pickRandom(random, [2, 4, 8, 16]);
  return pbft.parseOptions({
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

/**
 * Returns random client options for a simulation, with short and long delays equally likely. The command size
 * limit is omitted, because simulated commands are small.
 */
export function sampleClientOptions(random: RandomState): Omit<ClientOptions, 'commandBytesMax'> {
  const retryMs = clientOptionSpecs.retryMinMs;
  const requestTimeoutMs = pickRandom(random, [5_000, 10_000, 60_000]);
  const retryMinMs = nextInt(
    random,
    retryMs.min,
    Math.min(requestTimeoutMs / 4, pickRandom(random, [300, retryMs.max])),
  );
  return {
    clientRequestsMax: pickRandom(random, [1, 8, 1_024]),
    requestTimeoutMs,
    retryMinMs,
    retryMaxMs: nextInt(random, retryMinMs, retryMs.max),
    oneEntryPerCommand: nextBoolean(random, 0.3),
  };
}
