import { decodeValue, deflate, encodeValue, inflate, WireError } from '@quorate/shared/wire';
import * as v from 'valibot';
import { actions } from './recorded.js';

/** Something that the host of a class has done: a call of `window.quorate`, as `crash` or `faults.add`, and when. */
export type Deed = {
  /** On the class's clock. */
  readonly atMs: number;
  readonly action: string;
  readonly given: readonly unknown[];
};

/** All labs stand still at this very moment. To pause them as people do takes a while. */
export const hold = 'hold';

/** These let time pass, or not, and show something else: what happens stays the same. */
const passing: ReadonlySet<string> = new Set([
  hold,
  'pause',
  'resume',
  'pace.set',
  'openSession',
  'groups.show',
]);

/** Whether it changes what happens. */
export function isChange({ action, given: [first] }: Deed): boolean {
  const runsOn = action === 'step' && typeof first === 'object' && first !== null && 'until' in first;
  return !runsOn && !passing.has(action);
}

/** Returns whether the action starts a new cluster, for the whole room or for groups. */
export function startsRun({ action }: Deed): boolean {
  return action === 'start' || action === 'groups.split';
}

/** Whether both come of one press, as the two directions of a cut do. */
export function isSamePress(a: Deed, b: Deed): boolean {
  return a.atMs === b.atMs && a.action === b.action;
}

/** What has changed a course: the first deed of each press. */
export function changesIn(deeds: readonly Deed[]): readonly Deed[] {
  return deeds.filter(isChange).filter((deed, i, all) => {
    const before = all[i - 1];
    return before === undefined || !isSamePress(deed, before);
  });
}

/** How far a class has come, and all that was done in it. The same beginning comes to the same by it. */
export type Course = { readonly deeds: readonly Deed[]; readonly nowMs: number };

/** So far an address leads: longer ones take minutes to come to their moment. */
export const courseMaxMs = 3_600_000;
/** An address of this length still goes through every messenger. */
const bytesMax = 64 * 1024;

const CourseSchema = v.object({
  nowMs: v.pipe(v.number(), v.minValue(0), v.maxValue(courseMaxMs)),
  deeds: v.array(
    v.tuple([
      v.pipe(v.number(), v.minValue(0), v.maxValue(courseMaxMs)),
      v.pipe(
        v.string(),
        v.check((name) => name === hold || actions.has(name)),
      ),
      // By their places: what is undefined has none.
      v.record(v.pipe(v.string(), v.regex(/^\d$/)), v.unknown()),
    ]),
  ),
});

/** Writes a course in as few letters as an address can take; of a longer one than `courseMaxMs`, its beginning. */
export function writeCourse({ deeds, nowMs }: Course): string {
  const value = {
    nowMs: Math.min(nowMs, courseMaxMs),
    deeds: deeds
      .filter(({ atMs }) => atMs <= courseMaxMs)
      .map(({ atMs, action, given }) => [atMs, action, { ...given }]),
  };
  const letters = btoa(String.fromCharCode(...deflate(encodeValue(value))));
  return letters.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/** Reads what `writeCourse` wrote; null where it is anything else. */
export function readCourse(letters: string): Course | null {
  try {
    const binary = atob(letters.replaceAll('-', '+').replaceAll('_', '/'));
    const bytes = Uint8Array.from(binary, (letter) => letter.charCodeAt(0));
    const read = v.safeParse(CourseSchema, decodeValue(inflate(bytes, bytesMax)));
    if (!read.success) return null;
    const { deeds, nowMs } = read.output;
    return {
      nowMs,
      deeds: deeds.map(([atMs, action, given]) => ({ atMs, action, given: Object.assign([], given) })),
    };
  } catch (error) {
    if (error instanceof WireError || error instanceof DOMException) return null;
    throw error;
  }
}
