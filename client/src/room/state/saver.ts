import type { DoneCallback } from './done-callback.js';

/** A component's access to its own fields of the state that a tab stores on disk. */
export type Saver<Fields> = {
  readonly stored: Fields;
  /** Replaces some fields, and writes the whole state, with the documents. By default, a failure is logged. */
  save(changed?: Partial<Fields>, done?: DoneCallback): void;
};
