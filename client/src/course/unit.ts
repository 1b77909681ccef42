import type { Lab } from '../activities/lab/lab.js';
import type { Lesson } from '../activities/lesson/lesson.js';
import type { Quiz } from '../activities/quiz/quiz.js';

/** The lessons on one topic, with its labs and its quiz. */
export type Unit = {
  /** The lessons in order, by the id that appears in URLs. */
  readonly lessons: { readonly [id: string]: Lesson };
  /** Maps a lesson's id to the id of the programming assignment that is linked at the end of that lesson. */
  readonly assignments?: { readonly [lesson: string]: string };
  /** The labs, by the id that appears in URLs. */
  readonly labs?: { readonly [id: string]: Lab };
  readonly quiz?: Quiz;
};
