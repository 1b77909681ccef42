import { decodeValue, deflate, encodeValue, inflate, WireError } from '@quorate/shared/wire';
import * as v from 'valibot';
import { actions } from './recorded.js';

/**
 * A recorded call of `window.quorate` by the host of a simulation, such as `crash` or `faults.add`, with its
 * time and arguments.
 */
export type Deed = {
  /** Virtual time of the call. */
  readonly atMs: number;
  readonly action: string;
  readonly given: readonly unknown[];
};

/**
 * A pseudo-action that pauses all nodes at the same instant. A normal pause takes time to reach every tab.
 */
export const hold = 'hold';

/**
 * Actions that do not count as changes, because they mainly affect the passage of time or what is displayed.
 */
const passing: ReadonlySet<string> = new Set([
  hold,
  'pause',
  'resume',
  'pace.set',
  'openSession',
  'groups.show',
]);

/**
 * Whether an action changes the outcome of the run, as opposed to only pausing, advancing or displaying it.
 */
export function isChange({ action, given: [first] }: Deed): boolean {
  const runsOn = action === 'step' && typeof first === 'object' && first !== null && 'until' in first;
  return !runsOn && !passing.has(action);
}

/** Returns whether the action starts a new cluster, for the whole room or for groups. */
export function startsRun({ action }: Deed): boolean {
  return action === 'start' || action === 'groups.split';
}

/** Whether two actions came from the same user gesture, such as the two directions of one link cut. */
export function isSamePress(a: Deed, b: Deed): boolean {
  return a.atMs === b.atMs && a.action === b.action;
}

/** Returns the actions that change the outcome, keeping only the first action of each user gesture. */
export function changesIn(deeds: readonly Deed[]): readonly Deed[] {
  return deeds.filter(isChange).filter((deed, i, all) => {
    const before = all[i - 1];
    return before === undefined || !isSamePress(deed, before);
  });
}

/**
 * The user's actions in a simulation and the virtual time reached. Replaying the log from the same initial
 * room reproduces the same state.
 */
export type Course = { readonly deeds: readonly Deed[]; readonly nowMs: number };

/** Maximum virtual duration of an action log in a URL. Longer logs would take minutes to replay. */
export const courseMaxMs = 3_600_000;
/**
 * Maximum size of a decompressed action log. A URL for a log of this size can still be shared through
 * messaging apps.
 */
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
      // Arguments are keyed by position, so that undefined arguments can be omitted.
      v.record(v.pipe(v.string(), v.regex(/^\d$/)), v.unknown()),
    ]),
  ),
});

/** Encodes an action log as compressed, URL-safe Base64. The log is truncated to `maxActionLogMs`. */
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

/** Decodes the output of `encodeActionLog`. Returns null if the text is not a valid action log. */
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
