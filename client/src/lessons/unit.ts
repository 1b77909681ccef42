import type { Lesson } from './lesson.js';
import type { QuizName } from './quiz/all.js';

/** The lessons on one topic, followed by its quizzes. */
export type Unit = {
  /** The lessons in order, by the id that appears in URLs. */
  readonly lessons: { readonly [id: string]: Lesson };
  /** Maps a lesson's id to the id of the programming assignment that is linked at the end of that lesson. */
  readonly assignments?: { readonly [lesson: string]: string };
  readonly quizzes: readonly QuizName[];
};
