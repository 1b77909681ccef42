import { defaultTabCount, maxTabCount } from '../features/playground/playground-url.js';
import type { Bookmark } from './progress.js';

type LessonPosition = Omit<Bookmark, 'lesson'>;

/*
 * The query strings of the standalone page, which select a lesson, a lab, a quiz or the playground.
 * Without one, the page shows the table of contents.
 */

/** Parses the position in a lesson's URL, such as `?lesson=split-vote&step=4&choices=predict-tie`. */
export function parseLessonPosition(search: string): LessonPosition {
  const params = new URLSearchParams(search);
  const choices = (params.get('choices') ?? '').split('.').filter((each) => /^\w+-\w+$/.test(each));
  return {
    step: Number(params.get('step')) || 1,
    choices: Object.fromEntries(choices.map((each) => each.split('-'))),
  };
}

/** Builds the query string of a lesson, by default at its first step. */
export function formatLessonQuery(
  lesson: string,
  { step, choices }: LessonPosition = { step: 1, choices: {} },
): string {
  const params = new URLSearchParams({ lesson });
  const chosen = Object.entries(choices).map((pair) => pair.join('-'));
  if (step > 1) params.set('step', String(step));
  if (chosen.length > 0) params.set('choices', chosen.join('.'));
  return `?${params}`;
}

/** The state of a playground page. `?tabs=9` requests nine tabs. */
export type PlaygroundRoute = { readonly tabs: number };

/** Parses the URL of the playground. Returns null if the URL does not request it. */
export function parsePlaygroundRoute(search: string): PlaygroundRoute | null {
  const params = new URLSearchParams(search);
  if (!params.has('tabs')) return null;
  const tabs = Math.trunc(Number(params.get('tabs')));
  return { tabs: tabs >= 1 && tabs <= maxTabCount ? tabs : defaultTabCount };
}

/** Builds the query string of a lab that a learner plays alone. */
export function formatLabQuery(lab: string, round = 1): string {
  return round === 1 ? `?lab=${lab}` : `?lab=${lab}&round=${round}`;
}

/** A quiz, the seed that selects its questions, and the answers given so far. */
export type QuizRoute = {
  readonly quiz: string;
  readonly seed: number;
  readonly answers: readonly string[];
};

/**
 * Parses a quiz URL such as `?quiz=raft&seed=3&answers=yes.no`. Returns null if the URL does not request a
 * quiz.
 */
export function parseQuizRoute(search: string): QuizRoute | null {
  const params = new URLSearchParams(search);
  if (!params.has('quiz')) return null;
  const seed = Number(params.get('seed'));
  return {
    quiz: params.get('quiz') || 'raft',
    seed: Number.isSafeInteger(seed) && seed > 0 ? seed : 1,
    answers: /^[a-z]+(?:\.[a-z]+){0,9}$/.exec(params.get('answers') ?? '')?.[0].split('.') ?? [],
  };
}

/** Builds the query string of a quiz, the inverse of `parseQuizRoute`. */
export function formatQuizQuery({ quiz, seed, answers }: QuizRoute): string {
  return `?quiz=${quiz}&seed=${seed}${answers.length === 0 ? '' : `&answers=${answers.join('.')}`}`;
}
