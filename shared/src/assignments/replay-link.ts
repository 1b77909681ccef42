import { base64urlnopad } from '@scure/base';
import * as v from 'valibot';
import { programLimits } from '../sdk/index.js';
import { decodeValue, deflate, encodeValue, inflate } from '../wire/index.js';
import { naturalNumber } from './harness/formats.js';
import type { RunSpec } from './harness/types.js';

/** Everything that is needed to repeat a failure in the editor. */
export type Replay = { readonly assignment: string; readonly source: string; readonly spec: RunSpec };

const maxBranches = 100;
const maxDecodedBytes = 1_000_000;
const replaySchema = v.object({
  assignment: v.string(),
  source: v.pipe(v.string(), v.maxLength(programLimits.sourceLength)),
  spec: v.object({
    test: v.string(),
    seed: naturalNumber,
    nodeCount: naturalNumber,
    branches: v.optional(
      v.pipe(v.array(v.object({ timeMs: naturalNumber, seed: naturalNumber })), v.maxLength(maxBranches)),
    ),
    isRetry: v.optional(v.boolean()),
    only: v.nullable(v.array(v.string())),
  }),
});

/**
 * Prefix of the URL fragment that holds a replay. Using the fragment keeps the source code from being sent to
 * a server.
 */
export const replayFragmentPrefix = '#replay=';

export function encodeReplayFragment(replay: Replay): string {
  return replayFragmentPrefix + base64urlnopad.encode(deflate(encodeValue(replay)));
}

/** Returns null if the fragment is truncated or corrupt. */
export function decodeReplayFragment(fragment: string): Replay | null {
  try {
    const bytes = base64urlnopad.decode(fragment.slice(replayFragmentPrefix.length));
    return v.parse(replaySchema, decodeValue(inflate(bytes, maxDecodedBytes)), { abortEarly: true });
  } catch {
    return null;
  }
}
