import * as v from 'valibot';
import type { Branch, Ways } from './branches.js';
import { readCourse, writeCourse } from './course.js';

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const CourseSchema = v.pipe(
  v.string(),
  v.rawTransform(({ dataset, addIssue, NEVER }) => {
    const course = readCourse(dataset.value);
    if (course === null) addIssue();
    return course ?? NEVER;
  }),
);
const origin = {
  id: count,
  from: v.nullable(count),
  common: count,
  leftOut: v.pipe(
    CourseSchema,
    v.transform(({ deeds }) => deeds[0] ?? null),
  ),
};
const WaysSchema = v.object({
  shown: v.object(origin),
  // An unreadable branch is skipped without discarding the others.
  others: v.array(v.fallback(v.nullable(v.object({ ...origin, course: CourseSchema })), null)),
});

/**
 * Serialises all branches to plain data. The current branch's action log is omitted, because it keeps growing
 * and is stored in the URL.
 */
export function writeWays(all: readonly Branch[], current: number | null): unknown {
  const originOf = ({ id, from, common, leftOut }: Branch) => ({
    id,
    from,
    common,
    leftOut: writeCourse({ deeds: leftOut === null ? [] : [leftOut], nowMs: 0 }),
  });
  const [shown] = all.filter(({ id }) => id === current).map(originOf);
  const others = all
    .filter(({ id }) => id !== current)
    .map((branch) => ({ ...originOf(branch), course: writeCourse(branch.play ?? branch.course) }));
  return { shown, others };
}

/** Parses the output of `serialiseBranches`. Returns null if the value is invalid. */
export function readWays(written: unknown): Ways | null {
  const read = v.safeParse(WaysSchema, written);
  return read.success ? { ...read.output, others: read.output.others.filter((each) => each !== null) } : null;
}
