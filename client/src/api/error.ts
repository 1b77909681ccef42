import type { QuorateErrorCode } from './types.js';

/**
 * The error that `window.quorate` calls reject with. `code` is for programs; `message` tells a person what to
 * do.
 */
export class QuorateError extends Error {
  override readonly name = 'QuorateError';
  readonly code: QuorateErrorCode;

  constructor(code: QuorateErrorCode, message: string) {
    super(message);
    this.code = code;
  }
}
