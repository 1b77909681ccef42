import type { ChallengeName } from './challenges/all.js';
import type { Lesson } from './lesson.js';
import type { QuizName } from './quiz/all.js';

/** The lessons on one topic, followed by its exercises. */
export type Unit = {
  /** The lessons in order, by the id that appears in URLs. */
  readonly lessons: { readonly [id: string]: Lesson };
  /** The ids of the programming assignments that the lessons' conclusions link to, by lesson. */
  readonly assignments?: { readonly [lesson: string]: string };
  readonly challenges: readonly ChallengeName[];
  readonly quizzes: readonly QuizName[];
};
