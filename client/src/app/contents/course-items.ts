import type { CourseEntry } from '../../activities/lesson/lesson.js';
import type { Bookmark, CourseItem } from '../../activities/progress.js';
import { course, type UnitName, unitNames, units } from '../../course/curriculum.js';
import { unitsText } from '../../course/text.js';
import { formatRoute } from '../../ui/platform/routes.js';
import { contentsText } from './text.js';

/** A lesson or quiz, with the URL that opens it. */
type CourseLink = {
  readonly item: CourseItem;
  readonly kind: 'lesson' | 'quiz';
  readonly unit: UnitName;
  readonly title: string;
  readonly url: string;
};

export function listQuizzes(unit: UnitName): readonly CourseLink[] {
  if (units[unit].quiz === undefined) return [];
  const url = formatRoute('quiz', { quiz: unit });
  return [{ item: `quiz:${unit}`, kind: 'quiz', unit, title: contentsText.value.quizTitle, url }];
}

/** Returns a unit's key terms in the order of the course, each with the URL of the step that shows it. */
export function listKeyTerms(unit: UnitName): readonly { readonly term: string; readonly url: string }[] {
  return Object.entries(units[unit].lessons).flatMap(([id, { steps, text }]) =>
    Object.keys(steps).flatMap((step, i) => {
      const url = formatRoute('lesson', { lesson: id, step: i + 1 });
      return (text.value.keyTerms[step] ?? []).map((term) => ({ term, url }));
    }),
  );
}

function listLessons(unit: UnitName): readonly CourseLink[] {
  return Object.entries(units[unit].lessons).map(([id, lesson]) => ({
    item: `lesson:${id}`,
    kind: 'lesson',
    unit,
    title: lesson.text.value.title,
    url: formatRoute('lesson', { lesson: id }),
  }));
}

/** Returns the link to what follows an item in the course, and its label. Returns null after the last item. */
export function findNextItem(item: CourseItem): { readonly url: string; readonly label: string } | null {
  const all = unitNames.flatMap((unit) => [...listLessons(unit), ...listQuizzes(unit)]);
  const at = all.findIndex((each) => each.item === item);
  const next = all[at + 1];
  if (next === undefined) return null;
  const text = contentsText.value.next;
  const label = next.unit === all[at]?.unit ? text[next.kind] : text.unit(unitsText.value[next.unit].title);
  return { url: next.url, label };
}

/** Returns a lesson's bookmark if it is between the first and the last step. */
export function findResumePosition(
  { id, lesson }: CourseEntry,
  bookmarks: readonly Bookmark[],
): Bookmark | undefined {
  const stepCount = Object.keys(lesson.steps).length;
  return bookmarks.find((each) => each.lesson === id && each.step > 1 && each.step < stepCount);
}

/**
 * Returns the most recent lesson if the learner left it partway. Otherwise returns the first unfinished lesson after
 * the last lesson in `completed`, wrapping around at the end of the course.
 */
export function suggestLesson(
  completed: readonly string[],
  bookmarks: readonly Bookmark[],
): CourseEntry | undefined {
  const interrupted = course.find((entry) => findResumePosition(entry, bookmarks.slice(-1)) !== undefined);
  if (interrupted !== undefined) return interrupted;
  const latest = completed.findLast((item) => item.startsWith('lesson:'));
  const at = course.findIndex(({ id }) => `lesson:${id}` === latest);
  return [...course.slice(at + 1), ...course].find(({ id }) => !completed.includes(`lesson:${id}`));
}
