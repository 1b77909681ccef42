import * as v from 'valibot';
import { createWholeNumberSchema, isWellFormed, utf8Length } from '../core/index.js';
import { computeEncodedLength, decodeValue, encodeValue, WireError } from '../encoding/index.js';
import { storeLimits } from './bounds.js';

/** A JSON value, as stored at a path. */
export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };

/** A command to the replicated store. Paths look like `/class/a`. All commands are linearizable. */
export type Command =
  | { readonly op: 'get'; readonly path: string }
  | { readonly op: 'put'; readonly path: string; readonly value: Json; readonly ifVersion?: number }
  | { readonly op: 'delete'; readonly path: string; readonly ifVersion?: number }
  | { readonly op: 'cas'; readonly path: string; readonly from: Json; readonly to: Json }
  /** `after` continues a long list. It is the last path of the previous result. */
  | { readonly op: 'list'; readonly path: string; readonly after?: string };

/** The read-only commands, which need no log entry. */
export type ReadCommand = Extract<Command, { op: 'get' | 'list' }>;

export function isReadCommand(command: Command): command is ReadCommand {
  return command.op === 'get' || command.op === 'list';
}

/** Sorted child paths. `hasMore` is present if further children did not fit in the result. */
export type PathPage = { readonly paths: readonly string[]; readonly hasMore?: true };

/**
 * The result of a store command. `ok: false` means that the command's condition failed and nothing changed.
 * `version` counts a path's changes from 1, and is 0 if the path has no value. `index` is the log entry that
 * executed the command.
 */
export type CommandResult =
  | {
      readonly ok: true;
      readonly op: 'get';
      readonly path: string;
      readonly value: Json;
      readonly version: number;
    }
  | {
      readonly ok: true;
      readonly op: 'put' | 'cas';
      readonly path: string;
      readonly version: number;
      readonly index: number;
    }
  | {
      readonly ok: true;
      readonly op: 'delete';
      readonly path: string;
      readonly existed: boolean;
      readonly index: number;
    }
  | ({ readonly ok: true; readonly op: 'list'; readonly path: string } & PathPage)
  | {
      readonly ok: false;
      readonly op: 'put' | 'delete' | 'cas';
      readonly path: string;
      readonly reason: 'version-mismatch' | 'value-mismatch' | 'quota-exceeded' | 'full';
      readonly value: Json;
      readonly version: number;
    };

/** Thrown for an invalid store command. The message names the invalid part and what is expected. */
export class CommandError extends Error {
  override readonly name = 'CommandError';
}

const parts = /^(\/[^/]+){1,16}$/;
const pathRule = `looks like /class/a: up to 16 parts, ${storeLimits.maxPathBytes} bytes in all, no control characters`;

/**
 * Returns whether a path is valid for the replicated store. The check avoids Unicode tables, because they
 * differ between browsers and replicas must agree. User input gets a stricter check in `parse-command.ts`.
 */
export function isValidStorePath(path: string): boolean {
  return (
    parts.test(path) &&
    utf8Length(path) <= storeLimits.maxPathBytes &&
    isEncodableText(path) &&
    !hasControl(path)
  );
}

/**
 * Returns whether the text has control characters (including C0 and C1), line separators or direction
 * overrides, which would garble a list of paths.
 */
function hasControl(text: string): boolean {
  for (let at = 0; at < text.length; at += 1) {
    const unit = text.charCodeAt(at);
    if (unit < 0x20 || (unit >= 0x7f && unit < 0xa0)) return true;
    if ((unit >= 0x2028 && unit < 0x202f) || (unit >= 0x2066 && unit < 0x206a)) return true;
  }
  return false;
}

const PathSchema = v.pipe(v.string(`path ${pathRule}`), v.check(isValidStorePath, `path ${pathRule}`));
const ListPathSchema = v.pipe(
  v.string(`path ${pathRule}`),
  v.check((path) => path === '/' || isValidStorePath(path), `path ${pathRule}, or / for the top`),
);
const VersionSchema = v.pipe(
  v.number('ifVersion is a number'),
  v.safeInteger('ifVersion is a whole number'),
  v.minValue(0, 'ifVersion is 0 for "must not exist", or the version that must hold'),
);

/** The MessagePack decoder strips a leading byte-order mark only from strings longer than this many bytes. */
const maxBomTextBytes = 200;

/**
 * Returns whether text survives encoding and decoding unchanged. Lone surrogates, and a byte-order mark on a
 * long string, do not.
 */
export function isEncodableText(text: string): boolean {
  const isMarked = text.charCodeAt(0) === 0xfeff;
  return isWellFormed(text) && !(isMarked && utf8Length(text) > maxBomTextBytes);
}

/** Returns whether the value is JSON that survives encoding and decoding unchanged. */
export function isJson(value: unknown, depthLeft = 32): value is Json {
  if (value === null || typeof value === 'boolean') return true;
  if (typeof value === 'string') return isEncodableText(value);
  if (typeof value === 'number') return Number.isFinite(value);
  if (typeof value !== 'object' || depthLeft === 0) return false;
  if (Array.isArray(value)) return value.every((item) => isJson(item, depthLeft - 1));
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype !== Object.prototype && prototype !== null) return false;
  return Object.entries(value).every(
    ([key, item]) => key !== '__proto__' && isEncodableText(key) && isJson(item, depthLeft - 1),
  );
}

function isWithinValueLimit(given: Json): boolean {
  // A UTF-16 code unit takes at most three bytes, so a short string need not be encoded.
  if (typeof given === 'string' && given.length <= storeLimits.maxValueBytes / 4) return true;
  return computeEncodedLength(given) <= storeLimits.maxValueBytes;
}

const value = (name: string) =>
  v.pipe(
    v.custom<Json>(
      (given) => isJson(given),
      `${name} is JSON: null, true, false, a number, text, a list or an object`,
    ),
    v.check(isWithinValueLimit, `${name} is too large: at most ${storeLimits.maxValueBytes} bytes`),
  );

const op = <const Name extends Command['op']>(name: Name) => v.literal(name);
const CommandSchema = v.variant(
  'op',
  [
    v.strictObject({ op: op('get'), path: PathSchema }),
    v.strictObject({
      op: op('put'),
      path: PathSchema,
      value: value('value'),
      ifVersion: v.exactOptional(VersionSchema),
    }),
    v.strictObject({ op: op('delete'), path: PathSchema, ifVersion: v.exactOptional(VersionSchema) }),
    v.strictObject({ op: op('cas'), path: PathSchema, from: value('from'), to: value('to') }),
    v.strictObject({ op: op('list'), path: ListPathSchema, after: v.exactOptional(PathSchema) }),
  ],
  'op is one of get, put, delete, cas, list',
);

/** Command schemas by `op`. A lookup is faster than `CommandSchema`, which tries each schema in turn. */
const schemasByOp = new Map<unknown, v.GenericSchema<unknown, Command>>(
  CommandSchema.options.map((schema) => [schema.entries.op.literal, schema]),
);

/** Validates a command in the same way on every replica. Throws a `CommandError` if it is invalid. */
export function checkCommand(given: unknown): Command {
  const name = typeof given === 'object' && given !== null && 'op' in given ? given.op : null;
  const result = v.safeParse(schemasByOp.get(name) ?? CommandSchema, given, { abortEarly: true });
  if (result.success) return result.output;
  const [issue] = result.issues;
  const where = v.getDotPath(issue);
  if (issue.type !== 'strict_object' || where === null) throw new CommandError(issue.message);
  throw new CommandError(
    issue.expected === 'never'
      ? `${where} does not belong to this command`
      : `${where} is missing in this command`,
  );
}

/** Decodes the output of `encodeOperation`. Throws a `CommandError` or `WireError` if it is invalid. */
export function decodeOperation(bytes: Uint8Array): Command {
  return checkCommand(decodeValue(bytes));
}

/** Decodes untrusted bytes as a command, or returns null if they are invalid. */
export function tryDecodeOperation(bytes: Uint8Array): Command | null {
  try {
    return decodeOperation(bytes);
  } catch (error) {
    if (error instanceof CommandError || error instanceof WireError) return null;
    throw error;
  }
}

export function encodeResult(result: CommandResult): Uint8Array {
  return encodeValue(result);
}

/**
 * Encodes the reason why a command was rejected in place of a result. `decodeResult` throws it as a
 * `CommandError`.
 */
export function encodeCommandRejection(why: string): Uint8Array {
  return encodeValue({ refused: why });
}

const JsonSchema = v.custom<Json>((given) => isJson(given));
const ok = v.literal(true);
const path = v.string();
const whole = createWholeNumberSchema();
const page = { paths: v.array(v.string()), hasMore: v.exactOptional(v.literal(true)) };
const ResultSchema = v.union([
  v.strictObject({ ok, op: v.picklist(['put', 'cas']), path, version: whole, index: whole }),
  v.strictObject({ ok, op: op('get'), path, value: JsonSchema, version: whole }),
  v.strictObject({ ok, op: op('delete'), path, existed: v.boolean(), index: whole }),
  v.strictObject({ ok, op: op('list'), path, ...page }),
  v.strictObject({
    ok: v.literal(false),
    op: v.picklist(['put', 'delete', 'cas']),
    path,
    reason: v.picklist(['version-mismatch', 'value-mismatch', 'quota-exceeded', 'full']),
    value: JsonSchema,
    version: whole,
  }),
]) satisfies v.GenericSchema<unknown, CommandResult>;
const RefusalSchema = v.strictObject({ refused: v.string() });

/**
 * Decodes a command's result. Throws a `CommandError` if the store rejected the command, or a `WireError` if
 * the bytes are not a result.
 */
export function decodeResult(bytes: Uint8Array): CommandResult {
  const given = decodeValue(bytes);
  const result = v.safeParse(ResultSchema, given, { abortEarly: true });
  if (result.success) return result.output;
  const refusal = v.safeParse(RefusalSchema, given);
  if (refusal.success) throw new CommandError(refusal.output.refused);
  throw new WireError('malformed', 'the bytes are not a store result');
}
