import {
  areCheckResultsComplete,
  type NetworkCheckResults,
  type PartialNetworkCheckResults,
} from './findings.js';

/** The individual checks, in display order. */
export const networkCheckNames = [
  'page',
  'server',
  'direct',
  'turn',
  'relay',
  'disk',
  'clock',
  'screen',
] as const;
export type NetworkCheckName = (typeof networkCheckNames)[number];

/**
 * The displayed status of one check. `warning` marks a problem that does not prevent the lesson, and `none` a
 * check that does not apply.
 */
export type NetworkCheckStatus = 'ok' | 'failed' | 'warning' | 'none' | 'trying';

/** The advice codes, most urgent first. The first four mean that the phone cannot take part. */
const adviceByUrgency = [
  'relay-off',
  'no-path',
  'other-browser',
  'disk',
  'relayed',
  'relayed-browser',
  'turn',
  'clock',
  'screen',
  'nothing',
] as const;
export type NetworkAdvice = (typeof adviceByUrgency)[number];

export type PhoneVerdict = {
  /** The best path that this phone's links would use, or `out` if it cannot take part. */
  readonly path: 'direct' | 'turn' | 'relayed' | 'out';
  readonly advice: NetworkAdvice;
};

/**
 * Largest clock offset that passes the check. Phones that set their time automatically stay well below it.
 */
const clockToleranceMs = 10_000;

const statusByOutcome = {
  ok: 'ok',
  websocket: 'ok',
  polling: 'ok',
  failed: 'failed',
  'no-webrtc': 'none',
  untried: 'none',
  'not-set-up': 'none',
  off: 'none',
  refused: 'warning',
  missing: 'warning',
  'needs-https': 'warning',
} as const;

export function getNetworkCheckStatus(
  check: NetworkCheckName,
  found: PartialNetworkCheckResults,
): NetworkCheckStatus {
  if (check === 'page') return 'ok';
  if (check === 'clock') {
    if (found.clockAheadMs === undefined) return 'trying';
    return Math.abs(found.clockAheadMs) < clockToleranceMs ? 'ok' : 'warning';
  }
  if (check === 'direct' && found.neighbour !== 'untried')
    return found.neighbour === undefined ? 'trying' : statusByOutcome[found.neighbour];
  const outcome = found[check];
  return outcome === undefined ? 'trying' : statusByOutcome[outcome];
}

/**
 * Returns whether and how a phone can take part, with advice. Returns null while any probe is still running.
 */
export function computePhoneVerdict(found: PartialNetworkCheckResults): PhoneVerdict | null {
  if (!areCheckResultsComplete(found)) return null;
  const path = bestPath(found);
  const hasWebRtc = found.direct !== 'no-webrtc';
  if (path === 'out') {
    if (found.relay === 'off') return { path, advice: hasWebRtc ? 'relay-off' : 'other-browser' };
    return { path, advice: 'no-path' };
  }
  if (found.disk === 'failed') return { path: 'out', advice: 'disk' };
  if (path === 'relayed')
    return {
      path,
      advice: getNetworkCheckStatus('direct', found) === 'failed' ? 'relayed' : 'relayed-browser',
    };
  if (path === 'turn') return { path, advice: 'turn' };
  if (getNetworkCheckStatus('clock', found) !== 'ok') return { path, advice: 'clock' };
  return { path, advice: found.screen === 'ok' ? 'nothing' : 'screen' };
}

/**
 * Returns true if this check failed in a way that keeps the phone out of the lesson. For example, a failed
 * direct connection is harmless if TURN works.
 */
export function isBlockingFailure(check: NetworkCheckName, found: PartialNetworkCheckResults): boolean {
  if (getNetworkCheckStatus(check, found) !== 'failed') return false;
  return check === 'disk' || (areCheckResultsComplete(found) && bestPath(found) === 'out');
}

function bestPath(found: NetworkCheckResults): PhoneVerdict['path'] {
  if (getNetworkCheckStatus('direct', found) === 'ok') return 'direct';
  if (found.turn === 'ok') return 'turn';
  return found.relay === 'ok' ? 'relayed' : 'out';
}

export type NetworkCheckSummary = {
  /** Number of phones that have finished the check. */
  readonly checked: number;
  readonly ready: number;
  /** The most urgent advice among all phones. */
  readonly advice: NetworkAdvice;
  /**
   * Whether a second phone is needed: phones reach the host directly, but links between phones are untested.
   */
  readonly needsSecondPhone: boolean;
};

/** Summarises the results of all phones. Returns null until at least one phone has a verdict. */
export function summariseChecks(all: readonly PartialNetworkCheckResults[]): NetworkCheckSummary | null {
  const verdicts = all.flatMap((found) => computePhoneVerdict(found) ?? []);
  const advice = adviceByUrgency.find((each) => verdicts.some((verdict) => verdict.advice === each));
  if (advice === undefined) return null;
  return {
    checked: verdicts.length,
    ready: verdicts.filter(({ path }) => path !== 'out').length,
    advice,
    needsSecondPhone:
      verdicts.some(({ path }) => path === 'direct') &&
      !all.some(({ neighbour }) => neighbour === 'ok' || neighbour === 'failed'),
  };
}
