import { type Course, readCourse, writeCourse } from '../course/course.js';
import { type ExerciseName, exerciseNames, exercises, movesMax, nameOf } from '../exercises/index.js';
import { runStrings } from '../strings/index.js';
import type { AlonePages, NodeRun } from '../views/index.js';
import { signed } from './made-by.js';

export const tabsInClass = 5;
const tabsMax = 40;

/** `?exercise=lostWord&name=Minji&moves=0.2.1&tries=2`, or `?answers` for what was handed in. */
export type ExerciseAddress = {
  readonly exercise: ExerciseName;
  /** Whose class it is, which is drawn from it; empty where nobody has said. */
  readonly name: string;
  readonly moves: readonly number[];
  readonly tries: number;
  /** A teacher reads what was handed in. */
  readonly isReading?: boolean;
};

/** `?free=9`: a class of nine, with nothing to bring about. */
export type FreeAddress = { readonly tabs: number };

/** What the address of the solo lab asks for. What it can't have is left out. */
export function parseAloneAddress(search: string): ExerciseAddress | FreeAddress {
  const params = new URLSearchParams(search);
  const [first = null] = exerciseNames;
  const exercise = exerciseNames.find((name) => name === params.get('exercise')) ?? first;
  if (exercise === null || params.has('free')) {
    const tabs = Math.trunc(Number(params.get('free')));
    return { tabs: tabs >= 1 && tabs <= tabsMax ? tabs : tabsInClass };
  }
  const known = exercises[exercise].moves.length;
  const moves = (params.get('moves') ?? '')
    .split('.')
    .filter((each) => /^\d$/.test(each))
    .map(Number);
  return {
    exercise,
    name: nameOf(params.get('name') ?? ''),
    moves: moves.filter((move) => move < known).slice(0, movesMax),
    tries: Math.max(1, Math.trunc(Number(params.get('tries')) || 1)),
    ...(params.has('answers') ? { isReading: true } : {}),
  };
}

/** `?node=raft&seed=3&given=yes.no`: the run in which somebody is a node; null where the address asks for none. */
export function nodeRunIn(search: string): NodeRun | null {
  const params = new URLSearchParams(search);
  if (!params.has('node')) return null;
  const seed = Number(params.get('seed'));
  return {
    protocol: params.get('node') === 'paxos' ? 'paxos' : 'raft',
    seed: Number.isSafeInteger(seed) && seed > 0 ? seed : 1,
    given: /^[a-z]+(?:\.[a-z]+){0,7}$/.exec(params.get('given') ?? '')?.[0].split('.') ?? [],
  };
}

/** `nodeRunIn` reads it. */
export function nodeSearch({ protocol, seed, given }: NodeRun): string {
  return `?node=${protocol}&seed=${seed}${given.length === 0 ? '' : `&given=${given.join('.')}`}`;
}

/** Behind the screen's name in the fragment, which no server is sent. */
const courseMark = '~';

/**
 * Precedes the course when a past moment is shown: `2.5@` is halfway between the third and fourth timeline events. Older links also have a run number,
 * as in `1:2.5@`, where 0 is the current run.
 */
const pastMark = /^(?:(\d+):)?([\d.]+)@/;

/** How far a class has come, and what is looked at of it. */
export type Shown = { readonly course: Course; readonly past: number | null };

/** What an address holds of a class: its beginning where it says nothing, and null where what it says can't be read. */
export function shownIn(hash: string): Shown | null {
  const [, written = ''] = hash.split(courseMark);
  if (written === '') return beginning;
  const [mark = '', run = '0', place] = pastMark.exec(written) ?? [];
  const course = readCourse(written.slice(mark.length));
  const past = run === '0' && Number(place) >= 0 ? Number(place) : null;
  return course === null ? null : { course, past };
}

export const beginning: Shown = { course: { deeds: [], nowMs: 0 }, past: null };

/** Returns the removed feature that a link was made with, or null if there is none. */
export function removedFeatureIn(hash: string): 'savedRun' | 'earlierRun' | null {
  const [, written = '', savedRun] = hash.split(courseMark);
  if (savedRun !== undefined) return 'savedRun';
  return (pastMark.exec(written)?.[1] ?? '0') === '0' ? null : 'earlierRun';
}

/** The address holds this moment from now on. `ways` are kept beside it for a reload, and are no part of what is sent to somebody. */
export function showCourse({ course, past }: Shown, ways: unknown): void {
  const mark = past === null ? '' : `${Number(past.toFixed(5))}@`;
  const [screen = ''] = location.hash.split(courseMark);
  const hash = `${screen || '#'}${courseMark}${mark}${writeCourse(course)}`;
  history.replaceState(ways, '', `${location.pathname}${signed(location.search)}${hash}`);
}

export function exerciseSearch({ exercise, name, moves, tries }: ExerciseAddress): string {
  const params = new URLSearchParams({ exercise });
  if (name !== '') params.set('name', name);
  if (moves.length > 0) params.set('moves', moves.join('.'));
  if (tries > 1) params.set('tries', String(tries));
  return `?${params}`;
}

/** Loads the page anew. Where that came from a laptop that has left, it stays as it is, and says so. */
export async function load(search: string): Promise<void> {
  if (window.location.protocol !== 'file:')
    await fetch(window.location.pathname, { method: 'HEAD' }).catch(() => {
      throw new Error(runStrings.peek().exercises.isGone);
    });
  window.location.assign(search);
}

export const alonePages: AlonePages = {
  open: (exercise) => load(`?${new URLSearchParams({ exercise })}`),
  openAnswers: () => load('?answers'),
  playFreely: (tabs = tabsInClass) => load(`?free=${tabs}`),
  beNode: () => load('?node=raft'),
};
