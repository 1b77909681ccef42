import { QuorateError } from '../../api/error.js';

/** The end of something, told once, perhaps at once: null when it is done, else why it is not. */
export type Done = (error: QuorateError | null) => void;

/** The answer of `make`, or the refusal that it throws. Any other error is a fault of ours, and goes on. */
export function orRefusal<Made>(make: () => Made): Made | QuorateError {
  try {
    return make();
  } catch (error) {
    if (error instanceof QuorateError) return error;
    throw error;
  }
}

/** Returns a callback for work that nobody waits for. It logs a failure with this description. */
export function logFailure(description: string): Done {
  return (error) => {
    if (error !== null) console.error(`${description}:`, error);
  };
}
