import * as v from 'valibot';
import { maxNodeIdLength } from '../core/index.js';
import { decodeValue, encodeValue, WireError } from '../wire/index.js';
import {
  maxCachedAnswersPerSession,
  maxSessionExpiryClaims,
  maxSessions,
  maxWatchBytesPerSession,
  watchOverheadBytes,
} from './bounds.js';
import { isJson, isValidStorePath, storeLimits } from './command.js';
import { isWatchKey, type SessionResourcesState } from './session-resources.js';
import type { SessionState } from './sessions.js';
import type { KeyValueEntry } from './tree.js';

/** The snapshot format version. Version 4 added the writer of each entry. */
const format = 4;
/** Entries are stored in groups of this size, because the codec limits the length of a list. */
const maxGroupSize = 10_000;
export const storeDigestLengthBytes = 16;

/** Thrown when bytes are not a valid store snapshot of this version. */
export class SnapshotError extends Error {
  override readonly name = 'SnapshotError';
}

export type SnapshotContent = {
  readonly appliedIndex: number;
  readonly digest: Uint8Array;
  readonly entries: readonly (readonly [path: string, entry: KeyValueEntry])[];
  readonly sessions: readonly SessionState[];
  readonly resources: readonly SessionResourcesState[];
  readonly endedImplicitSessions?: readonly number[];
};

const whole = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const positive = v.pipe(whole, v.minValue(1));
/** Schema for a byte array. It copies the bytes, because a view would keep the whole snapshot in memory. */
const bytes = v.pipe(
  v.instance(Uint8Array),
  v.transform((view) => view.slice()),
);
const name = v.pipe(v.string(), v.maxLength(maxNodeIdLength));
const PathSchema = v.pipe(v.string(), v.check(isValidStorePath, 'a path'));
const EntrySchema = v.tuple([
  PathSchema,
  v.strictObject({
    value: v.custom<KeyValueEntry['value']>((value) => isJson(value)),
    version: positive,
    writer: name,
    owner: v.exactOptional(positive),
  }),
]);
const AnswersSchema = v.pipe(v.array(v.tuple([positive, bytes])), v.maxLength(maxCachedAnswersPerSession));
const maxWatches = maxWatchBytesPerSession / watchOverheadBytes;
const SessionResourcesSchema = v.tuple([
  positive,
  name,
  positive,
  positive,
  v.pipe(v.array(name), v.maxLength(maxSessionExpiryClaims)),
  whole,
  v.pipe(v.array(v.tuple([positive, positive, positive])), v.maxLength(maxWatches)),
  v.pipe(
    v.array(v.tuple([positive, v.pipe(v.string(), v.check(isWatchKey, 'a watch key'))])),
    v.maxLength(maxWatches),
  ),
]);
const SnapshotSchema = v.tuple([
  v.literal(format),
  whole,
  v.pipe(
    bytes,
    v.check((digest) => digest.length === storeDigestLengthBytes, 'a digest'),
  ),
  v.pipe(
    v.array(v.pipe(v.array(EntrySchema), v.maxLength(maxGroupSize))),
    v.maxLength(storeLimits.maxEntries / maxGroupSize),
  ),
  v.pipe(v.array(v.tuple([positive, positive, AnswersSchema, name, name])), v.maxLength(maxSessions)),
  v.pipe(v.array(SessionResourcesSchema), v.maxLength(maxSessions)),
  v.optional(v.pipe(v.array(positive), v.maxLength(maxSessions)), []),
]);

export function encodeSnapshot(content: SnapshotContent): Uint8Array {
  const { appliedIndex, digest, entries, sessions, resources, endedImplicitSessions = [] } = content;
  const groups: SnapshotContent['entries'][] = [];
  for (let from = 0; from < entries.length; from += maxGroupSize)
    groups.push(entries.slice(from, from + maxGroupSize));
  const fields = [format, appliedIndex, digest, groups, sessions, resources];
  return encodeValue(endedImplicitSessions.length === 0 ? fields : [...fields, endedImplicitSessions]);
}

/** Decodes and validates a store snapshot. Throws a `SnapshotError` if it is invalid. */
export function decodeSnapshot(snapshot: Uint8Array): SnapshotContent {
  const fields = readValue(snapshot);
  if (Array.isArray(fields) && Number.isInteger(fields[0]) && fields[0] !== format)
    throw new SnapshotError('another version of this page has written this snapshot: start a new run');
  const parsed = v.safeParse(SnapshotSchema, fields, { abortEarly: true });
  if (!parsed.success) {
    const [issue] = parsed.issues;
    throw new SnapshotError(`invalid store snapshot: ${v.getDotPath(issue) ?? 'root'}: ${issue.message}`);
  }
  const [, appliedIndex, digest, groups, sessions, resources, endedImplicitSessions] = parsed.output;
  const entries = groups.flat();
  rejectDuplicates(
    'entry',
    entries.map(([path]) => path),
  );
  rejectDuplicates(
    'session',
    sessions.map(([id]) => id),
  );
  for (const [, , answers] of sessions)
    rejectDuplicates(
      'answer',
      answers.map(([sequence]) => sequence),
    );
  checkOwners(entries, sessions, resources);
  return { appliedIndex, digest, entries, sessions, resources, endedImplicitSessions };
}

/**
 * Checks that every watch and ephemeral entry belongs to an existing session, and that no watch appears
 * twice.
 */
function checkOwners(
  entries: SnapshotContent['entries'],
  sessions: readonly SessionState[],
  resources: readonly SessionResourcesState[],
): void {
  const clients = new Map(sessions.map(([id, , , client]) => [id, client]));
  const owners = resources.map(([session]) => session);
  rejectDuplicates('owner', owners);
  rejectDuplicates(
    'watch',
    resources.flatMap(([, , , , , , , watches]) => watches.map(([watch]) => watch)),
  );
  const known = new Set(owners);
  const isOwned = ([, { owner }]: SnapshotContent['entries'][number]): boolean =>
    owner === undefined || known.has(owner);
  const isSession = ([session, client]: SessionResourcesState): boolean => clients.get(session) === client;
  if (!entries.every(isOwned) || !resources.every(isSession))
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

function rejectDuplicates(what: string, names: readonly (string | number)[]): void {
  if (new Set(names).size !== names.length) throw new SnapshotError(`a snapshot holds one ${what} twice`);
}
