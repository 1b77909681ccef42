import type { Lab } from '../activities/lab/lab.js';
import type { CourseEntry } from '../activities/lesson/lesson.js';

/** The lessons and labs that a class can take, in the order of the course. */
export type Curriculum = {
  readonly lessons: readonly CourseEntry[];
  readonly labs: { readonly [id: string]: Lab };
  findLesson(id: string | null): CourseEntry | undefined;
  findLab(id: string | null): Lab | undefined;
};

let current: Curriculum | undefined;

/** Provides the course, which the classroom does not import. A page calls this before it shows a classroom screen. */
export function setCurriculum(curriculum: Curriculum): void {
  current = curriculum;
}

/** Returns the curriculum. Throws if `setCurriculum` has not been called. */
export function getCurriculum(): Curriculum {
  if (current === undefined) throw new Error('Call setCurriculum before using the classroom.');
  return current;
}

/** Returns the curriculum's lessons by unit, with each unit's title in the current language. */
export function listUnits(): readonly { readonly title: string; readonly lessons: readonly CourseEntry[] }[] {
  const { lessons } = getCurriculum();
  return lessons
    .filter(({ number }) => number === 1)
    .map(({ unit }) => ({ title: unit.getTitle(), lessons: lessons.filter((entry) => entry.unit === unit) }));
}
