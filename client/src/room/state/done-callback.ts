import { QuorateError } from '../../api/error.js';

/**
 * A completion callback. It is called once, possibly synchronously, with null on success or with the error.
 */
export type DoneCallback = (error: QuorateError | null) => void;

/**
 * Returns the result of `make`, or the `QuorateError` that it throws. Any other error is a bug and is
 * rethrown.
 */
export function catchQuorateError<Result>(make: () => Result): Result | QuorateError {
  try {
    return make();
  } catch (error) {
    if (error instanceof QuorateError) return error;
    throw error;
  }
}

/** Returns a completion callback for background work. It logs a failure with this description. */
export function createFailureLogger(description: string): DoneCallback {
  return (error) => {
    if (error !== null) console.error(`${description}:`, error);
  };
}
