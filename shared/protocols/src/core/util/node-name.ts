import * as v from 'valibot';
import { isWellFormed } from './bytes.js';

/** Maximum length of a node id in a message. */
export const maxNodeIdLength = 64;

/**
 * Validates a node id received from a peer. It rejects `__proto__`, which cannot be a key of a plain object.
 * It also rejects malformed Unicode (lone surrogates), because encoding could make two such ids equal.
 */
export const ReceivedNodeIdSchema = v.pipe(
  v.string(),
  v.minLength(1),
  v.maxLength(maxNodeIdLength),
  v.check((id) => id !== '__proto__' && isWellFormed(id), 'invalid node id'),
);
