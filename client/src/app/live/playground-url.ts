import {
  type ActionLog,
  decodeActionLog,
  encodeActionLog,
  isUnsupportedActionLogFormat,
} from '../../cluster/action-log/action-log.js';
import {
  type ChallengeName,
  challengeNames,
  challenges,
  maxMovesPerAttempt,
  normaliseStudentName,
} from '../../lessons/challenges/index.js';
import { runStrings } from '../../strings/index.js';
import type { PlaygroundNavigation, QuizState } from '../index.js';
import { addVersionParam } from './url-version.js';

export const defaultTabCount = 5;
const maxTabs = 40;

/**
 * The state of a challenge page, as in `?challenge=lostEntry&name=Minji&moves=0.2.1&attempts=2`. `?grade`
 * opens the grading view.
 */
export type ChallengeRoute = {
  readonly challenge: ChallengeName;
  /** The student's name, which seeds the randomisation of their challenge. It is empty if none was given. */
  readonly name: string;
  readonly moves: readonly number[];
  readonly attempts: number;
  /** Whether the page shows the teacher's view for grading submitted answers. */
  readonly isGrading?: boolean;
};

/** The state of a playground page without a challenge. `?tabs=9` requests nine tabs. */
export type PlaygroundRoute = { readonly tabs: number };

/** Parses the query string of the playground page. Invalid values are dropped or replaced by defaults. */
export function parsePlaygroundRoute(search: string): ChallengeRoute | PlaygroundRoute {
  const params = new URLSearchParams(search);
  const [first = null] = challengeNames;
  const challenge = challengeNames.find((name) => name === params.get('challenge')) ?? first;
  if (challenge === null || params.has('tabs')) {
    const tabs = Math.trunc(Number(params.get('tabs')));
    return { tabs: tabs >= 1 && tabs <= maxTabs ? tabs : defaultTabCount };
  }
  const known = challenges[challenge].moves.length;
  const moves = (params.get('moves') ?? '')
    .split('.')
    .filter((each) => /^\d$/.test(each))
    .map(Number);
  return {
    challenge,
    name: normaliseStudentName(params.get('name') ?? ''),
    moves: moves.filter((move) => move < known).slice(0, maxMovesPerAttempt),
    attempts: Math.max(1, Math.trunc(Number(params.get('attempts')) || 1)),
    ...(params.has('grade') ? { isGrading: true } : {}),
  };
}

/**
 * Parses a quiz URL such as `?quiz=raft&seed=3&answers=yes.no`. Returns null if the URL does not request a
 * quiz.
 */
export function parseQuizRoute(search: string): QuizState | null {
  const params = new URLSearchParams(search);
  if (!params.has('quiz')) return null;
  const seed = Number(params.get('seed'));
  return {
    protocol: params.get('quiz') === 'paxos' ? 'paxos' : 'raft',
    seed: Number.isSafeInteger(seed) && seed > 0 ? seed : 1,
    answers: /^[a-z]+(?:\.[a-z]+){0,7}$/.exec(params.get('answers') ?? '')?.[0].split('.') ?? [],
  };
}

/** Builds the query string of a quiz, the inverse of `parseQuizRoute`. */
export function formatQuizQuery({ protocol, seed, answers }: QuizState): string {
  return `?quiz=${protocol}&seed=${seed}${answers.length === 0 ? '' : `&answers=${answers.join('.')}`}`;
}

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

export function formatChallengeQuery({ challenge, name, moves, attempts }: ChallengeRoute): string {
  const params = new URLSearchParams({ challenge });
  if (name !== '') params.set('name', name);
  if (moves.length > 0) params.set('moves', moves.join('.'));
  if (attempts > 1) params.set('attempts', String(attempts));
  return `?${params}`;
}

/**
 * Navigates to the same page with a new query string. If the server is no longer reachable, it throws and
 * leaves the current page open.
 */
export async function navigateTo(search: string): Promise<void> {
  if (window.location.protocol !== 'file:')
    await fetch(window.location.pathname, { method: 'HEAD' }).catch(() => {
      throw new Error(runStrings.peek().challenges.isGone);
    });
  window.location.assign(search);
}

export const playgroundNavigation: PlaygroundNavigation = {
  open: (challenge) => navigateTo(`?${new URLSearchParams({ challenge })}`),
  openAnswers: () => navigateTo('?grade'),
  openPlayground: (tabs = defaultTabCount) => navigateTo(`?tabs=${tabs}`),
  openQuiz: () => navigateTo('?quiz=raft'),
};
