import { decodeValue, deflate, encodeValue, inflate, WireError } from '@quorate/shared/wire';
import * as v from 'valibot';
import { recordedActionNames } from './intercept-actions.js';

/**
 * A recorded call of `window.quorate` by the host of a simulation, such as `crash` or `faults.add`, with its
 * time and arguments.
 */
export type RecordedAction = {
  /** Virtual time of the call. */
  readonly atMs: number;
  readonly action: string;
  readonly args: readonly unknown[];
};

/**
 * The name under which the action log records a pause of all nodes at the same instant. No API method does
 * this: a normal pause takes time to reach every tab.
 */
export const instantPauseActionName = 'hold';

/**
 * Names of the actions that do not change a simulation's outcome, because they mainly affect the passage of
 * time or what is displayed.
 */
const passiveActions: ReadonlySet<string> = new Set([
  instantPauseActionName,
  'pause',
  'resume',
  'pace.set',
  'openSession',
  'groups.show',
]);

/**
 * Whether an action changes the outcome of the run, as opposed to only pausing, advancing or displaying it.
 */
export function isOutcomeChangingAction({ action, args: [first] }: RecordedAction): boolean {
  const isRunUntil = action === 'step' && typeof first === 'object' && first !== null && 'until' in first;
  return !isRunUntil && !passiveActions.has(action);
}

/** Returns whether the action starts a new cluster, for the whole room or for groups. */
export function isRunStartAction({ action }: RecordedAction): boolean {
  return action === 'start' || action === 'groups.split';
}

/** Whether two actions came from the same user gesture, such as the two directions of one link cut. */
export function isSameGesture(a: RecordedAction, b: RecordedAction): boolean {
  return a.atMs === b.atMs && a.action === b.action;
}

/** Returns the actions that change the outcome, keeping only the first action of each user gesture. */
export function listOutcomeChangingActions(entries: readonly RecordedAction[]): readonly RecordedAction[] {
  return entries.filter(isOutcomeChangingAction).filter((entry, i, all) => {
    const before = all[i - 1];
    return before === undefined || !isSameGesture(entry, before);
  });
}

/**
 * The user's actions in a simulation and the virtual time reached. Replaying the log from the same initial
 * room reproduces the same state.
 */
export type ActionLog = { readonly actions: readonly RecordedAction[]; readonly nowMs: number };

/** Maximum virtual duration of an action log in a URL. Longer logs would take minutes to replay. */
export const maxActionLogDurationMs = 3_600_000;
/**
 * Maximum size of a decompressed action log. A URL for a log of this size can still be shared through
 * messaging apps.
 */
const maxDecodedBytes = 64 * 1024;

/** Version of the encoding. Increase it when the name or the arguments of a recorded action change. */
const formatVersion = 2;

/** Matches an action log of any format. Format 1 had no `format` field. */
const AnyFormatSchema = v.object({ format: v.optional(v.number(), 1), nowMs: v.number() });
const ActionLogSchema = v.object({
  format: v.literal(formatVersion),
  nowMs: v.pipe(v.number(), v.minValue(0), v.maxValue(maxActionLogDurationMs)),
  actions: v.array(
    v.tuple([
      v.pipe(v.number(), v.minValue(0), v.maxValue(maxActionLogDurationMs)),
      v.pipe(
        v.string(),
        v.check((name) => name === instantPauseActionName || recordedActionNames.has(name)),
      ),
      // Arguments are keyed by position, so that undefined arguments can be omitted.
      v.record(v.pipe(v.string(), v.regex(/^\d$/)), v.unknown()),
    ]),
  ),
});

/** Encodes an action log as compressed, URL-safe Base64. The log is truncated to `maxActionLogDurationMs`. */
export function encodeActionLog({ actions, nowMs }: ActionLog): string {
  const value = {
    format: formatVersion,
    nowMs: Math.min(nowMs, maxActionLogDurationMs),
    actions: actions
      .filter(({ atMs }) => atMs <= maxActionLogDurationMs)
      .map(({ atMs, action, args }) => [atMs, action, { ...args }]),
  };
  const encoded = btoa(String.fromCharCode(...deflate(encodeValue(value))));
  return encoded.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/** Decodes the output of `encodeActionLog`. Returns null if the text is not a valid action log. */
export function decodeActionLog(encoded: string): ActionLog | null {
  const read = v.safeParse(ActionLogSchema, decodePayload(encoded));
  if (!read.success) return null;
  const { actions, nowMs } = read.output;
  return {
    nowMs,
    actions: actions.map(([atMs, action, args]) => ({ atMs, action, args: Object.assign([], args) })),
  };
}

/** Whether the text is an intact action log in a format that this version cannot replay. */
export function isUnsupportedActionLogFormat(encoded: string): boolean {
  const read = v.safeParse(AnyFormatSchema, decodePayload(encoded));
  return read.success && read.output.format !== formatVersion;
}

/** Reverses the Base64 encoding and the compression. Returns null if the text is corrupt. */
function decodePayload(encoded: string): unknown {
  try {
    const binary = atob(encoded.replaceAll('-', '+').replaceAll('_', '/'));
    const bytes = Uint8Array.from(binary, (letter) => letter.charCodeAt(0));
    return decodeValue(inflate(bytes, maxDecodedBytes));
  } catch (error) {
    if (error instanceof WireError || error instanceof DOMException) return null;
    throw error;
  }
}
