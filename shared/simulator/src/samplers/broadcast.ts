import {
  type BestEffortOptions,
  limits,
  minRetransmitMs,
  optionSpecs,
  parseOptions,
} from '@quorate/protocols/best-effort/options.js';
import { nextBoolean, nextLogUniformInt, type RandomState } from '@quorate/protocols/core';

/** Samples random options for one simulation, each from its full range. */
export function sampleBestEffortOptions(random: RandomState): BestEffortOptions {
  const sample = (name: keyof typeof limits): number =>
    nextLogUniformInt(random, limits[name].min, limits[name].max);
  return parseOptions({
    // Without retransmission messages may be lost, so few properties can be checked.
    retransmitMs: nextBoolean(random, 0.3)
      ? 0
      : nextLogUniformInt(random, minRetransmitMs, optionSpecs.retransmitMs.max),
    windowMax: sample('windowMax'),
    pendingMax: sample('pendingMax'),
    payloadBytesMax: sample('payloadBytesMax'),
  });
}
