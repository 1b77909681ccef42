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
  // One that can't be read takes no other with it.
  others: v.array(v.fallback(v.nullable(v.object({ ...origin, course: CourseSchema })), null)),
});

/** All branches as plain data, but for the course of the one that is shown: that goes on, and stands in the address. */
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

/** Reads what `writeWays` wrote; null where it is anything else. */
export function readWays(written: unknown): Ways | null {
  const read = v.safeParse(WaysSchema, written);
  return read.success ? { ...read.output, others: read.output.others.filter((each) => each !== null) } : null;
}
