import { decodeValue, encodeValue } from '@quorate/protocols/encoding';
import { deflate, inflate } from '@quorate/runtime/wire';
import { base64urlnopad } from '@scure/base';
import * as v from 'valibot';
import { programLimits } from '../sdk/index.js';
import { naturalNumber } from './harness/formats.js';
import type { RunSpec } from './harness/types.js';

/** Everything that is needed to repeat a failure in the editor. */
export type Replay = {
  readonly assignment: string;
  readonly source: string;
  readonly spec: RunSpec;
  /** The source of a course's own assignment. */
  readonly course?: string | undefined;
};

const maxDecodedBytes = 1_000_000;
const sourceSchema = v.pipe(v.string(), v.maxLength(programLimits.sourceLength));
const replaySchema = v.object({
  assignment: v.string(),
  source: sourceSchema,
  course: v.optional(sourceSchema),
  spec: v.object({
    test: v.string(),
    seed: naturalNumber,
    nodeCount: naturalNumber,
    isRetry: v.optional(v.boolean()),
    only: v.nullable(v.array(v.string())),
  }),
});

/**
 * Prefix of the URL fragment that holds a replay. Using the fragment keeps the source code from being sent to
 * a server.
 */
export const replayFragmentPrefix = '#replay=';

/** Prefix of the URL fragment that holds a course's own assignment. */
export const courseFragmentPrefix = '#course=';

export function encodeReplayFragment({ course, ...replay }: Replay): string {
  return replayFragmentPrefix + encode(course === undefined ? replay : { ...replay, course });
}

/** Returns null if the fragment is truncated or corrupt. */
export function decodeReplayFragment(fragment: string): Replay | null {
  return decode(replaySchema, fragment.slice(replayFragmentPrefix.length));
}

export function encodeCourseFragment(source: string): string {
  return courseFragmentPrefix + encode(source);
}

/** Returns the assignment file in a course's link or a replay link, or null if there is none or it is corrupt. */
export function decodeCourseFragment(fragment: string): string | null {
  if (fragment.startsWith(replayFragmentPrefix)) return decodeReplayFragment(fragment)?.course ?? null;
  return decode(sourceSchema, fragment.slice(courseFragmentPrefix.length));
}

function encode(value: Replay | string): string {
  return base64urlnopad.encode(deflate(encodeValue(value)));
}

function decode<Value>(schema: v.GenericSchema<unknown, Value>, text: string): Value | null {
  try {
    return v.parse(schema, decodeValue(inflate(base64urlnopad.decode(text), maxDecodedBytes)), {
      abortEarly: true,
    });
  } catch {
    return null;
  }
}
