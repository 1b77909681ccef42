import { sampleClientOptions } from '@quorate/protocols/common/client';
import { nextBoolean, nextInt, pickRandom, type RandomState } from '@quorate/protocols/core';
import { limits, optionSpecs, parseOptions, type RaftOptions } from '@quorate/protocols/raft/options.js';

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
export function sampleRaftOptions(random: RandomState): RaftOptions {
  const times = sampleTimeouts(random);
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
    const { min, max } = { ...optionSpecs, ...limits }[name];
    if (nextBoolean(random, extremeChance)) usual[name] = pickRandom(random, [min, max]);
  }
  const checkQuorum = nextBoolean(random, 0.8);
  const preVote = nextBoolean(random, 0.7);
  return parseOptions({
    ...times,
    ...usual,
    ...sampleClientOptions(random),
    preVote,
    checkQuorum,
    leaderNoOp: pickRandom(random, optionSpecs.leaderNoOp),
  });
}

function sampleTimeouts(random: RandomState): Partial<RaftOptions> {
  const isLong = nextBoolean(random, 0.3);
  const usualMs = isLong ? nextInt(random, 300, 1_500) : nextInt(random, 100, 300);
  const electionTimeoutMinMs = nextBoolean(random, extremeChance)
    ? optionSpecs.electionTimeoutMinMs.min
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
      : nextInt(random, Math.max(optionSpecs.heartbeatMs.min, Math.ceil(heartbeatMaxMs / 5)), heartbeatMaxMs),
    snapshotInstallTimeoutMs: nextBoolean(random, extremeChance)
      ? limits.snapshotInstallTimeoutMs.min
      : nextInt(random, 200, 2_000),
    catchUpTimeoutMs: nextBoolean(random, extremeChance)
      ? limits.catchUpTimeoutMs.min
      : nextInt(random, 500, 30_000),
  };
}
