import { nextMagnitude, type RandomState } from '../core/index.js';
import { type DetectorOptions, parseDetectorOptions, ranges } from './options.js';

/**
 * Upper limit on sampled durations, in heartbeats. Longer ones would make a simulation take too many steps.
 */
const heartbeatsMax = 60;

/**
 * Samples random detector options for one simulation from their full ranges. Durations are capped relative to
 * the sampled heartbeat interval.
 */
export function drawDetectorOptions(random: RandomState): DetectorOptions {
  const draw = (name: keyof DetectorOptions, min = 0, max = Number.POSITIVE_INFINITY): number => {
    const [, lowest, highest] = ranges[name];
    return nextMagnitude(random, Math.max(min, lowest), Math.min(max, highest));
  };
  const heartbeatMs = draw('heartbeatMs');
  const time = (name: keyof DetectorOptions, min = 0): number => draw(name, min, heartbeatsMax * heartbeatMs);
  const suspectPhiTenths = draw('suspectPhiTenths');
  return parseDetectorOptions({
    heartbeatMs,
    windowSize: draw('windowSize'),
    deviationMinMs: time('deviationMinMs'),
    intervalMaxMs: time('intervalMaxMs', 2 * heartbeatMs),
    suspectPhiTenths,
    probePhiTenths: draw('probePhiTenths', 0, suspectPhiTenths),
    acceptablePauseMs: time('acceptablePauseMs'),
    helpers: draw('helpers'),
    indirectTimeoutMs: time('indirectTimeoutMs'),
    confirmAfterMs: time('confirmAfterMs'),
    watchedMax: draw('watchedMax'),
    rotateMs: time('rotateMs'),
    lambda: draw('lambda'),
    updatesMax: draw('updatesMax'),
  });
}
