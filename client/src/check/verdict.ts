import { type Findings, isComplete, type SoFar } from './findings.js';

/** The individual checks, in display order. */
export const checks = ['page', 'server', 'direct', 'turn', 'relay', 'disk', 'clock', 'screen'] as const;
export type Check = (typeof checks)[number];

/**
 * The displayed status of one check. `mind` is a warning that does not prevent a class, and `none` means that
 * the check does not apply.
 */
export type Mark = 'ok' | 'failed' | 'mind' | 'none' | 'trying';

/** The advice codes, most urgent first. The first four mean that the phone cannot take part. */
const advices = [
  'relay-off',
  'no-way',
  'other-browser',
  'disk',
  'relayed',
  'relayed-browser',
  'turn',
  'clock',
  'screen',
  'nothing',
] as const;
export type Advice = (typeof advices)[number];

export type Verdict = {
  /** The best path that this phone's links would use, or `out` if it cannot take part. */
  readonly way: 'direct' | 'turn' | 'relayed' | 'out';
  readonly advice: Advice;
};

/**
 * Largest clock offset that passes the check. Phones that set their time automatically stay well below it.
 */
const clockOffMs = 10_000;

const markOfOutcome = {
  ok: 'ok',
  websocket: 'ok',
  polling: 'ok',
  failed: 'failed',
  'no-webrtc': 'none',
  untried: 'none',
  'not-set-up': 'none',
  off: 'none',
  refused: 'mind',
  missing: 'mind',
  'needs-https': 'mind',
} as const;

export function markOf(check: Check, found: SoFar): Mark {
  if (check === 'page') return 'ok';
  if (check === 'clock') {
    if (found.clockAheadMs === undefined) return 'trying';
    return Math.abs(found.clockAheadMs) < clockOffMs ? 'ok' : 'mind';
  }
  if (check === 'direct' && found.neighbour !== 'untried')
    return found.neighbour === undefined ? 'trying' : markOfOutcome[found.neighbour];
  const outcome = found[check];
  return outcome === undefined ? 'trying' : markOfOutcome[outcome];
}

/**
 * Returns whether and how a phone can take part, with advice. Returns null while any probe is still running.
 */
export function verdictOf(found: SoFar): Verdict | null {
  if (!isComplete(found)) return null;
  const way = wayOf(found);
  const hasWebRtc = found.direct !== 'no-webrtc';
  if (way === 'out') {
    if (found.relay === 'off') return { way, advice: hasWebRtc ? 'relay-off' : 'other-browser' };
    return { way, advice: 'no-way' };
  }
  if (found.disk === 'failed') return { way: 'out', advice: 'disk' };
  if (way === 'relayed')
    return { way, advice: markOf('direct', found) === 'failed' ? 'relayed' : 'relayed-browser' };
  if (way === 'turn') return { way, advice: 'turn' };
  if (markOf('clock', found) !== 'ok') return { way, advice: 'clock' };
  return { way, advice: found.screen === 'ok' ? 'nothing' : 'screen' };
}

/**
 * Whether this check's failure prevents the phone from taking part. A failed path is not blocking if another
 * path works.
 */
export function isFault(check: Check, found: SoFar): boolean {
  if (markOf(check, found) !== 'failed') return false;
  return check === 'disk' || (isComplete(found) && wayOf(found) === 'out');
}

function wayOf(found: Findings): Verdict['way'] {
  if (markOf('direct', found) === 'ok') return 'direct';
  if (found.turn === 'ok') return 'turn';
  return found.relay === 'ok' ? 'relayed' : 'out';
}

export type Summary = {
  /** Number of phones that have finished the check, and how many of those can take part. */
  readonly checked: number;
  readonly ready: number;
  /** The most urgent advice among all phones. */
  readonly advice: Advice;
  /**
   * Whether a second phone is needed: phones reach the host directly, but links between phones are untested.
   */
  readonly needsSecond: boolean;
};

/** Summarises the results of all phones. Returns null until at least one phone has a verdict. */
export function summaryOf(all: readonly SoFar[]): Summary | null {
  const verdicts = all.flatMap((found) => verdictOf(found) ?? []);
  const advice = advices.find((each) => verdicts.some((verdict) => verdict.advice === each));
  if (advice === undefined) return null;
  return {
    checked: verdicts.length,
    ready: verdicts.filter(({ way }) => way !== 'out').length,
    advice,
    needsSecond:
      verdicts.some(({ way }) => way === 'direct') &&
      !all.some(({ neighbour }) => neighbour === 'ok' || neighbour === 'failed'),
  };
}
