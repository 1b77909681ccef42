import * as v from 'valibot';
import { CounterSchema, NodeNameSchema } from '../../core/index.js';

/** The largest payload that any option allows, well below the frame size. */
export const payloadBytesLimit = 64 * 1024;
/**
 * The largest window that any option allows. A correct sender is never further ahead of its acknowledgements.
 */
export const windowLimit = 1_024;

export const nonNegativeIntegerSchema = CounterSchema;
export const positiveIntegerSchema = v.pipe(CounterSchema, v.minValue(1));
export const nodeIdSchema = NodeNameSchema;
export const payloadSchema = v.pipe(
  v.instance(Uint8Array),
  v.check((bytes) => bytes.length <= payloadBytesLimit, 'a payload is too large'),
);
