import * as v from 'valibot';
import { CounterSchema, NodeNameSchema } from '../../core/index.js';

/** The largest payload that any option allows, well below the frame size. */
export const payloadBytesLimit = 64 * 1024;
/**
 * The largest window that any option allows. A correct sender is never further ahead of its acknowledgements.
 */
export const windowLimit = 1_024;

export const whole = CounterSchema;
export const positive = v.pipe(CounterSchema, v.minValue(1));
export const sender = NodeNameSchema;
export const payload = v.pipe(
  v.instance(Uint8Array),
  v.check((bytes) => bytes.length <= payloadBytesLimit, 'a payload is too large'),
);
