import { nextLogUniformInt, type RandomState } from '@quorate/protocols/core';
import {
  type DetectorOptions,
  optionSpecs,
  parseDetectorOptions,
} from '@quorate/protocols/detector/options.js';

type NumericOption = Exclude<keyof DetectorOptions, 'probesClosedLinks'>;

/**
 * Upper limit on sampled durations, in heartbeats. Longer ones would make a simulation take too many steps.
 */
const maxHeartbeatsPerTimeout = 60;

/**
 * Samples random detector options for one simulation from their full ranges. Durations are capped relative to
 * the sampled heartbeat interval.
 */
export function sampleDetectorOptions(random: RandomState): DetectorOptions {
  const sample = (name: NumericOption, min = 0, max = Number.POSITIVE_INFINITY): number => {
    const { min: lowest, max: highest } = optionSpecs[name];
    return nextLogUniformInt(random, Math.max(min, lowest), Math.min(max, highest));
  };
  const heartbeatMs = sample('heartbeatMs');
  const time = (name: NumericOption, min = 0): number =>
    sample(name, min, maxHeartbeatsPerTimeout * heartbeatMs);
  const suspectPhiTenths = sample('suspectPhiTenths');
  return parseDetectorOptions({
    heartbeatMs,
    windowSize: sample('windowSize'),
    deviationMinMs: time('deviationMinMs'),
    intervalMaxMs: time('intervalMaxMs', 2 * heartbeatMs),
    suspectPhiTenths,
    probePhiTenths: sample('probePhiTenths', 0, suspectPhiTenths),
    acceptablePauseMs: time('acceptablePauseMs'),
    helpers: sample('helpers'),
    indirectTimeoutMs: time('indirectTimeoutMs'),
    confirmAfterMs: time('confirmAfterMs'),
    watchedMax: sample('watchedMax'),
    rotateMs: time('rotateMs'),
    lambda: sample('lambda'),
    updatesMax: sample('updatesMax'),
  });
}
