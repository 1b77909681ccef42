import {
  type ActionLog,
  decodeActionLog,
  encodeActionLog,
  isUnsupportedActionLogFormat,
} from '../../cluster/action-log/action-log.js';
import { playgroundSetupText } from './text.js';
import { addVersionParam } from './url-version.js';

export const defaultTabCount = 5;
export const maxTabCount = 40;

/** The character that separates the screen name from the encoded user actions in the URL fragment. */
const actionLogSeparator = '~';

/**
 * Matches the part of a playground URL that selects a past point of the run. `2.5@` means halfway between the
 * third and fourth timeline events. Older links put a run number first, as in `1:2.5@`.
 */
const pastPositionPattern = /^(?:(\d+):)?([\d.]+)@/;

/**
 * The playground state stored in a URL: the action log, and the past timeline position being viewed, if any.
 */
export type PlaygroundUrlState = { readonly log: ActionLog; readonly past: number | null };

/**
 * Parses the playground state in a URL fragment. Returns the initial state if the fragment has none, or null
 * if it is corrupt.
 */
export function parsePlaygroundHash(hash: string): PlaygroundUrlState | null {
  const [, written = ''] = hash.split(actionLogSeparator);
  if (written === '') return initialPlaygroundState;
  const [mark = '', run = '0', place] = pastPositionPattern.exec(written) ?? [];
  const log = decodeActionLog(written.slice(mark.length));
  const past = run === '0' && Number(place) >= 0 ? Number(place) : null;
  return log === null ? null : { log, past };
}

export const initialPlaygroundState: PlaygroundUrlState = { log: { actions: [], nowMs: 0 }, past: null };

/** Query parameters that appear only in links of the old, unsupported format (version 1). */
const formerParams = ['exercise', 'free', 'node', 'recorded'];

/** Whether a link was made by a version of Quorate whose links this version cannot open. */
export function isIncompatibleLink(search: string, hash: string): boolean {
  const params = new URLSearchParams(search);
  // Outside a quiz, `answers` used to open the grading view.
  if (params.has('answers') && !params.has('quiz')) return true;
  if (formerParams.some((name) => params.has(name))) return true;
  const [, written = ''] = hash.split(actionLogSeparator);
  return isUnsupportedActionLogFormat(written.replace(pastPositionPattern, ''));
}

/** Returns which discontinued feature a playground link depends on, or null if it depends on none. */
export function findRemovedFeatureUsedByLink(hash: string): 'savedRun' | 'earlierRun' | null {
  const [, written = '', savedRun] = hash.split(actionLogSeparator);
  if (savedRun !== undefined) return 'savedRun';
  return (pastPositionPattern.exec(written)?.[1] ?? '0') === '0' ? null : 'earlierRun';
}

/**
 * Writes the current simulation's state to the URL. Its alternative histories (branches) go into
 * `history.state`, so they survive a reload but are not part of a shared link.
 */
export function savePlaygroundToUrl({ log, past }: PlaygroundUrlState, savedBranches: unknown): void {
  const mark = past === null ? '' : `${Number(past.toFixed(5))}@`;
  const [screen = ''] = location.hash.split(actionLogSeparator);
  const hash = `${screen || '#'}${actionLogSeparator}${mark}${encodeActionLog(log)}`;
  history.replaceState(savedBranches, '', `${location.pathname}${addVersionParam(location.search)}${hash}`);
}

/**
 * Navigates to the same page with a new query string. If the server is no longer reachable, it throws and
 * leaves the current page open.
 */
export async function navigateTo(search: string): Promise<void> {
  if (window.location.protocol !== 'file:')
    await fetch(window.location.pathname, { method: 'HEAD' }).catch(() => {
      throw new Error(playgroundSetupText.peek().isGone);
    });
  window.location.assign(search);
}

/** Navigation between the playground, the challenges and the quiz. */
export const playgroundNavigation = {
  open: (challenge: string) => navigateTo(`?${new URLSearchParams({ challenge })}`),
  openAnswers: () => navigateTo('?grade'),
  openPlayground: (tabs = defaultTabCount) => navigateTo(`?tabs=${tabs}`),
  openQuiz: () => navigateTo('?quiz=raft'),
};
