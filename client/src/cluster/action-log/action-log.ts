import { decodeValue, deflate, encodeValue, inflate, WireError } from '@quorate/shared/wire';
import * as v from 'valibot';
import { recordedActionNames } from './intercept-actions.js';

/**
 * A user action in a simulation, such as crashing a node. It is stored as a call to the `window.quorate` API,
 * with its time and arguments.
 */
export type RecordedAction = {
  /** Virtual time of the call. */
  readonly atMs: number;
  readonly action: string;
  readonly args: readonly unknown[];
};

/**
 * The action name that is recorded when a simulation pauses all nodes at the same instant. It differs from
 * the ordinary `pause` action, which takes time to reach every node.
 */
export const instantPauseActionName = 'hold';

/**
 * Names of the user actions that cannot change a simulation's outcome, such as pausing it or changing its
 * speed.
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

/**
 * Returns whether the action starts a protocol, either on all tabs of the room or on separate groups of them.
 */
export function isRunStartAction({ action }: RecordedAction): boolean {
  return action === 'start' || action === 'groups.split';
}

/**
 * Whether two recorded actions came from one user gesture. For example, cutting a link records one action for
 * each direction.
 */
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
 * Maximum size of an action log after decompression. It keeps the URL that contains the log short enough for
 * messaging apps.
 */
const maxDecodedBytes = 64 * 1024;

/** Version of the encoding. Increase it when the name or the arguments of a recorded action change. */
const formatVersion = 2;

/**
 * Schema for reading an action log's format version, whichever version wrote the log. A log without a
 * `format` field is version 1.
 */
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
