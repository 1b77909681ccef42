/** The reason why bytes could not be decoded. */
export type WireErrorCode = 'malformed' | 'oversized' | 'wrong-version';

/** Thrown when received bytes cannot be decoded. The message describes what was expected. */
export class WireError extends Error {
  override readonly name = 'WireError';

  constructor(
    readonly code: WireErrorCode,
    message: string,
  ) {
    super(message);
  }
}
