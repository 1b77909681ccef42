import * as v from 'valibot';
import { CounterSchema, ReceivedNodeIdSchema } from '../../core/index.js';

/**
 * Upper bound on the configurable payload size, in bytes. It is well below the maximum size of a network
 * message.
 */
export const payloadBytesLimit = 64 * 1024;
/**
 * The largest send window, in messages, that the options allow. A correct sender never has more
 * unacknowledged messages in flight.
 */
export const maxWindowSize = 1_024;

export const nonNegativeIntegerSchema = CounterSchema;
export const positiveIntegerSchema = v.pipe(CounterSchema, v.minValue(1));
export const nodeIdSchema = ReceivedNodeIdSchema;
export const payloadSchema = v.pipe(
  v.instance(Uint8Array),
  v.check((bytes) => bytes.length <= payloadBytesLimit, 'a payload is too large'),
);
