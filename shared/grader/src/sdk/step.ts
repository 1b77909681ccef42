import { clipText } from '@quorate/protocols/core';
import * as v from 'valibot';
import type { Display, Request, Tagged } from './api.js';

/** The limits on a user's program. Lengths are in characters of source or JSON. */
export const programLimits = {
  sourceLength: 64_000,
  /** One message, output or reply. */
  valueLength: 32_000,
  valueDepth: 16,
  durableLength: 256_000,
  /** Everything that one handler produces. */
  resultLength: 1_000_000,
  actionsPerHandler: 1_000,
  pendingTimers: 200,
  /** A timer's name or a message's type. */
  nameLength: 64,
  logLength: 500,
  /** The number of most recent log lines that are kept from a failed handler, or from the top level of a file. */
  keptLogs: 50,
} as const;

/** The event that a handler is called for. */
export type NodeInput<Message = Tagged, Body extends Tagged = Tagged> =
  | { readonly kind: 'start' }
  | { readonly kind: 'message'; readonly from: string; readonly message: Message }
  | { readonly kind: 'timer'; readonly name: string }
  | { readonly kind: 'request'; readonly request: Request<Body> };

/** A call that a handler made on its node. `line` is the call's source line, if lines are being recorded. */
export type NodeAction<Message = Tagged, Output = Tagged> = {
  readonly line?: number | undefined;
  /** For a `send` in a helper function, the line that called the helper. */
  readonly callerLine?: number | undefined;
} & (
  | { readonly kind: 'send'; readonly to: string; readonly message: Message }
  | { readonly kind: 'setTimer'; readonly name: string; readonly delayMs: number }
  | { readonly kind: 'clearTimer'; readonly name: string }
  | { readonly kind: 'reply'; readonly requestId: string; readonly result: unknown }
  | { readonly kind: 'output'; readonly output: Output }
  | { readonly kind: 'log'; readonly text: string }
);

export type LogAction = Extract<NodeAction, { kind: 'log' }>;

export type HandlerResult = {
  readonly actions: readonly NodeAction[];
  /** The durable state as JSON, or null if it is unchanged. It must be saved before the actions take effect. */
  readonly durable: string | null;
};

/** A JSON copy of a node's state that keeps `NaN` and the infinities. A `Set` appears as an array and a `Map` as an object. */
export type NodeState = { readonly durable: unknown; readonly volatile: unknown; readonly display: Display };

export type ProgramErrorKind = 'syntax' | 'exception' | 'time' | 'memory' | 'recursion' | 'limit';

/** Thrown when a user's program cannot be loaded or a handler fails. The message is untrusted text. */
export class ProgramError extends Error {
  override readonly name = 'ProgramError';
  /** What the program logged just before it failed. */
  logs: readonly LogAction[] = [];

  constructor(
    readonly kind: ProgramErrorKind,
    message: string,
    /** The line in the user's source, counting from 1. */
    readonly line: number | null = null,
  ) {
    super(clipText(message, programLimits.logLength));
  }
}

/** Returns the ids of the nodes in a cluster: `n1`, `n2` and so on. */
export function listNodeIds(count: number): string[] {
  return Array.from({ length: count }, (_, i) => `n${i + 1}`);
}

/** Returns whether a JSON value has at most `depth` levels of objects and arrays. */
export function isWithinDepthLimit(value: unknown, depth: number = programLimits.valueDepth): boolean {
  if (typeof value !== 'object' || value === null) return true;
  if (depth <= 0) return false;
  for (const child of Array.isArray(value) ? value : Object.values(value))
    if (!isWithinDepthLimit(child, depth - 1)) return false;
  return true;
}

/**
 * Returns the schema of a text that is clipped to `maxLength`. The sandbox cannot find grapheme boundaries, so it sends
 * two more code units, which show whether the text ends inside a grapheme.
 */
export function clippedText(maxLength: number) {
  return v.pipe(
    v.string(),
    v.maxLength(maxLength + 2),
    v.transform((text) => clipText(text, maxLength)),
  );
}

const name = v.pipe(v.string(), v.maxLength(programLimits.nameLength));
const line = v.optional(v.pipe(v.number(), v.safeInteger(), v.minValue(1)));
const boundedValue = v.custom<unknown>(
  (value) => isWithinDepthLimit(value) && (JSON.stringify(value)?.length ?? 0) <= programLimits.valueLength,
  `A message, output or reply may have at most ${programLimits.valueLength} characters of JSON and ${programLimits.valueDepth} levels.`,
);

/** Validates the size and the `type` of a message, request or output. */
export const taggedSchema = v.pipe(boundedValue, v.looseObject({ type: name }));

const anyAction = v.variant('kind', [
  v.object({ kind: v.literal('send'), line, callerLine: line, to: name, message: taggedSchema }),
  v.object({
    kind: v.literal('setTimer'),
    line,
    name,
    delayMs: v.pipe(v.number(), v.finite(), v.minValue(1)),
  }),
  v.object({ kind: v.literal('clearTimer'), line, name }),
  v.object({ kind: v.literal('reply'), line, requestId: name, result: boundedValue }),
  v.object({ kind: v.literal('output'), line, output: taggedSchema }),
  v.object({ kind: v.literal('log'), line, text: clippedText(programLimits.logLength) }),
]);
const actionsByKind = new Map<unknown, v.GenericSchema<unknown, NodeAction>>(
  anyAction.options.map((schema) => [schema.entries.kind.literal, schema]),
);

/** Looks the schema up by `kind`, because a variant builds an error message for each option that it skips. */
export const nodeActionSchema: v.GenericSchema<unknown, NodeAction> = v.lazy(
  (action) => actionsByKind.get(Object(action).kind) ?? anyAction,
);
