import * as v from 'valibot';
import { nodeIdLengthMax } from '../core/index.js';
import { decodeValue, encodeValue, WireError } from '../wire/index.js';
import { type BelongingsState, isPlace } from './belongings.js';
import { answersMax, claimsMax, sessionsMax, watchBytesMax, watchHeadBytes } from './bounds.js';
import { isJson, isPath, storeLimits } from './command.js';
import type { SessionState } from './sessions.js';
import type { Entry } from './tree.js';

/** The snapshot format version. Version 3 added session resources. */
const format = 3;
/** Entries are stored in groups of this size, because the codec limits the length of a list. */
const groupMax = 10_000;
export const digestBytes = 16;

/** Thrown when bytes are not a valid store snapshot of this version. */
export class SnapshotError extends Error {
  override readonly name = 'SnapshotError';
}

export type SnapshotContent = {
  readonly appliedIndex: number;
  readonly digest: Uint8Array;
  readonly entries: readonly (readonly [path: string, entry: Entry])[];
  readonly sessions: readonly SessionState[];
  readonly belongings: readonly BelongingsState[];
};

const whole = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const positive = v.pipe(whole, v.minValue(1));
/** Copies the bytes, because a view would keep the whole snapshot in memory. */
const bytes = v.pipe(
  v.instance(Uint8Array),
  v.transform((view) => view.slice()),
);
const name = v.pipe(v.string(), v.maxLength(nodeIdLengthMax));
const PathSchema = v.pipe(v.string(), v.check(isPath, 'a path'));
const EntrySchema = v.tuple([
  PathSchema,
  v.strictObject({
    value: v.custom<Entry['value']>((value) => isJson(value)),
    version: positive,
    owner: v.exactOptional(positive),
  }),
]);
const AnswersSchema = v.pipe(v.array(v.tuple([positive, bytes])), v.maxLength(answersMax));
const watchesMax = watchBytesMax / watchHeadBytes;
const BelongingsSchema = v.tuple([
  positive,
  name,
  positive,
  positive,
  v.pipe(v.array(name), v.maxLength(claimsMax)),
  whole,
  v.pipe(v.array(v.tuple([positive, positive, positive])), v.maxLength(watchesMax)),
  v.pipe(
    v.array(v.tuple([positive, v.pipe(v.string(), v.check(isPlace, 'a place'))])),
    v.maxLength(watchesMax),
  ),
]);
const SnapshotSchema = v.tuple([
  v.literal(format),
  whole,
  v.pipe(
    bytes,
    v.check((digest) => digest.length === digestBytes, 'a digest'),
  ),
  v.pipe(
    v.array(v.pipe(v.array(EntrySchema), v.maxLength(groupMax))),
    v.maxLength(storeLimits.entriesMax / groupMax),
  ),
  v.pipe(v.array(v.tuple([positive, positive, AnswersSchema, name, name])), v.maxLength(sessionsMax)),
  v.pipe(v.array(BelongingsSchema), v.maxLength(sessionsMax)),
]);

export function encodeSnapshot(content: SnapshotContent): Uint8Array {
  const { appliedIndex, digest, entries, sessions, belongings } = content;
  const groups: SnapshotContent['entries'][] = [];
  for (let from = 0; from < entries.length; from += groupMax)
    groups.push(entries.slice(from, from + groupMax));
  return encodeValue([format, appliedIndex, digest, groups, sessions, belongings]);
}

/** Decodes and validates a store snapshot. Throws a `SnapshotError` if it is invalid. */
export function decodeSnapshot(snapshot: Uint8Array): SnapshotContent {
  const fields = readValue(snapshot);
  if (Array.isArray(fields) && Number.isInteger(fields[0]) && fields[0] !== format)
    throw new SnapshotError('another version of this page has written this snapshot: start a new run');
  const parsed = v.safeParse(SnapshotSchema, fields, { abortEarly: true });
  if (!parsed.success) {
    const [issue] = parsed.issues;
    throw new SnapshotError(
      `invalid store snapshot: ${v.getDotPath(issue) ?? 'root'}: ${issue.message}`,
    );
  }
  const [, appliedIndex, digest, groups, sessions, belongings] = parsed.output;
  const entries = groups.flat();
  refuseTwice(
    'entry',
    entries.map(([path]) => path),
  );
  refuseTwice(
    'session',
    sessions.map(([id]) => id),
  );
  for (const [, , answers] of sessions)
    refuseTwice(
      'answer',
      answers.map(([sequence]) => sequence),
    );
  checkOwners(entries, sessions, belongings);
  return { appliedIndex, digest, entries, sessions, belongings };
}

/** Checks that every resource belongs to an existing session and that no watch appears twice. */
function checkOwners(
  entries: SnapshotContent['entries'],
  sessions: readonly SessionState[],
  belongings: readonly BelongingsState[],
): void {
  const clients = new Map(sessions.map(([id, , , client]) => [id, client]));
  const owners = belongings.map(([session]) => session);
  refuseTwice('owner', owners);
  refuseTwice(
    'watch',
    belongings.flatMap(([, , , , , , , watches]) => watches.map(([watch]) => watch)),
  );
  const known = new Set(owners);
  const isOwned = ([, { owner }]: SnapshotContent['entries'][number]): boolean =>
    owner === undefined || known.has(owner);
  const isSession = ([session, client]: BelongingsState): boolean => clients.get(session) === client;
  if (!entries.every(isOwned) || !belongings.every(isSession))
    throw new SnapshotError('a snapshot holds a resource without an owning session');
}

function readValue(snapshot: Uint8Array): unknown {
  try {
    return decodeValue(snapshot);
  } catch (error) {
    if (error instanceof WireError) throw new SnapshotError(`invalid store snapshot: ${error.message}`);
    throw error;
  }
}

function refuseTwice(what: string, names: readonly (string | number)[]): void {
  if (new Set(names).size !== names.length) throw new SnapshotError(`a snapshot holds one ${what} twice`);
}
