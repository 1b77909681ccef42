import type { CourseEntry } from '../../activities/lesson/lesson.js';
import type { Bookmark, CourseItem } from '../../activities/progress.js';
import { course, type UnitName, unitNames, units } from '../../course/curriculum.js';
import { unitsText } from '../../course/text.js';
import { formatRoute } from '../../ui/platform/routes.js';
import { contentsText } from './text.js';

/** An item on the path through the course. `label` is the text of the Next button that leads to it. */
type CourseLink = { readonly item: CourseItem; readonly url: string; readonly label: string };
export type CourseCard = CourseLink & { readonly title: string; readonly summary: string };

/** Returns what follows a unit's lessons: its summary, its labs and its quiz. */
export function listUnitReview(unit: UnitName): readonly CourseCard[] {
  const text = contentsText.value;
  const labs = Object.entries(units[unit].labs ?? {}).map(([id, lab]): CourseCard => {
    const { title, summary } = lab.text.value;
    return {
      item: `lab:${id}`,
      url: formatRoute('lab', { lab: id }),
      label: text.next.lab,
      title: text.lab(title),
      summary,
    };
  });
  const quiz: CourseCard = { item: `quiz:${unit}`, url: formatRoute('quiz', { quiz: unit }), ...text.quiz };
  return [
    { item: `summary:${unit}`, url: formatRoute('summary', { summary: unit }), ...text.summary },
    ...labs,
    ...(units[unit].quiz === undefined ? [] : [quiz]),
  ];
}

export function getComparison(): CourseCard {
  const url = formatRoute('summary', { summary: 'comparison' });
  return { item: 'summary:comparison', url, ...contentsText.value.comparison };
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
  const text = contentsText.value.next;
  return Object.keys(units[unit].lessons).map((id, i) => ({
    item: `lesson:${id}`,
    label: i === 0 ? text.unit(unitsText.value[unit].title) : text.lesson,
    url: formatRoute('lesson', { lesson: id }),
  }));
}

/** Returns the link to what follows an item in the course, and its label. Returns null after the last item. */
export function findNextItem(item: CourseItem): CourseLink | null {
  const all = [
    ...unitNames.flatMap((unit) => [...listLessons(unit), ...listUnitReview(unit)]),
    getComparison(),
  ];
  return all[all.findIndex((each) => each.item === item) + 1] ?? null;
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
