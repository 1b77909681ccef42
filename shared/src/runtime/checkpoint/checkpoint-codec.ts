import * as v from 'valibot';
import { decodeValue, encodeValue, WireError } from '../../wire/index.js';

/**
 * The checkpoint format version. Increase it whenever the contents change, including the state of any
 * `Process`.
 */
const version = 4;
/**
 * The size limits for encoding and decoding a checkpoint. They are large enough for a store, its last
 * snapshot and a log.
 */
const limits = { maxStringBytes: 1024 * 1024, maxBinaryBytes: 64 * 1024 * 1024, maxItems: 1_000_000 };

/** Thrown when bytes are not a checkpoint that this version can restore. The message gives the reason. */
export class CheckpointError extends Error {
  override readonly name = 'CheckpointError';
}

export function encodeCheckpoint(checkpoint: unknown): Uint8Array {
  return encodeValue([version, checkpoint]);
}

/**
 * Decodes and validates untrusted output of `encodeCheckpoint`. Throws a `CheckpointError` if it is invalid.
 */
export function decodeCheckpoint<Checkpoint>(
  bytes: Uint8Array,
  schema: v.GenericSchema<unknown, Checkpoint>,
): Checkpoint {
  const [written, checkpoint] = fieldsOf(bytes);
  if (written !== version)
    throw new CheckpointError(
      `this checkpoint has version ${written}, but this page reads version ${version}: open it with the page that created it`,
    );
  const parsed = v.safeParse(schema, checkpoint, { abortEarly: true });
  if (parsed.success) return parsed.output;
  const [issue] = parsed.issues;
  throw new CheckpointError(`the checkpoint is damaged: ${v.getDotPath(issue) ?? 'root'}: ${issue.message}`);
}

function fieldsOf(bytes: Uint8Array): readonly unknown[] {
  try {
    const fields = decodeValue(bytes, limits);
    if (Array.isArray(fields) && typeof fields[0] === 'number') return fields;
  } catch (error) {
    if (!(error instanceof WireError)) throw error;
    throw new CheckpointError(`not a checkpoint: ${error.message}`, { cause: error });
  }
  throw new CheckpointError('not a checkpoint: pass the bytes of a saved checkpoint');
}
