import {
  isJson,
  isValidStorePath,
  maxCachedAnswersPerSession,
  maxSessions,
  storeLimits,
} from '@quorate/protocols/commands';
import { maxNodeIdLength } from '@quorate/protocols/core';
import { decodeValue, encodeValue, WireError } from '@quorate/protocols/encoding';
import * as v from 'valibot';
import type { EvictionRecord, SessionState } from './sessions.js';
import type { KeyValueEntry } from './tree.js';

/** The snapshot format version. */
const format = 5;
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
  readonly evictedSessions: readonly EvictionRecord[];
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
  }),
]);
const AnswersSchema = v.pipe(v.array(v.tuple([positive, bytes])), v.maxLength(maxCachedAnswersPerSession));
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
  v.pipe(v.array(v.tuple([positive, positive, AnswersSchema, name, whole])), v.maxLength(maxSessions)),
  v.pipe(v.array(v.tuple([name, positive])), v.maxLength(maxSessions)),
]);

export function encodeSnapshot(content: SnapshotContent): Uint8Array {
  const { appliedIndex, digest, entries, sessions, evictedSessions } = content;
  const groups: SnapshotContent['entries'][] = [];
  for (let from = 0; from < entries.length; from += maxGroupSize)
    groups.push(entries.slice(from, from + maxGroupSize));
  return encodeValue([format, appliedIndex, digest, groups, sessions, evictedSessions]);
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
  const [, appliedIndex, digest, groups, sessions, evictedSessions] = parsed.output;
  const entries = groups.flat();
  rejectDuplicates(
    'entry',
    entries.map(([path]) => path),
  );
  rejectDuplicates(
    'session',
    sessions.map(([id]) => id),
  );
  rejectDuplicates(
    'eviction record',
    evictedSessions.map(([client]) => client),
  );
  for (const [, , answers] of sessions)
    rejectDuplicates(
      'answer',
      answers.map(([sequence]) => sequence),
    );
  return { appliedIndex, digest, entries, sessions, evictedSessions };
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
