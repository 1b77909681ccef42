export const quorateErrorCodes = [
  'not-host',
  'not-allowed',
  'removed',
  'ended',
  'bad-link',
  'no-server',
  'network-check-room',
  'seat-moved',
  'not-running',
  'no-poll',
  'poll-open',
  'already-running',
  'no-group',
  'group-full',
  'no-spares',
  'conflict',
  'not-in-room',
  'watching',
  'crashed',
  'timeout',
  'busy',
  'stopped',
  'session-expired',
  'too-large',
  'bad-command',
  'bad-options',
  'bad-voters',
  'unsupported',
  'change-in-progress',
  'not-caught-up',
  'not-transferred',
  'bad-fault',
  'bad-breakpoint',
  'bad-speed',
  'bad-step',
  'not-paused',
  'not-pending',
  'not-first',
  'unknown-node',
  'unknown-protocol',
  'unknown-room',
  'ambiguous-code',
  'outdated-room',
  'room-full',
  'bad-name',
  'name-taken',
  'unreachable',
  'version-mismatch',
  'superseded',
  'browser-refused',
  'browser-timeout',
  'worker-failed',
  'load-failed',
  'internal',
] as const;

export type QuorateErrorCode = (typeof quorateErrorCodes)[number];

/**
 * The error that `window.quorate` calls reject with. `code` is for programs; `message` explains what the user can
 * do.
 */
export class QuorateError extends Error {
  override readonly name = 'QuorateError';
  readonly code: QuorateErrorCode;
  /** The node that refused a command or did not reply to it, if that is the cause. */
  declare readonly node?: string;

  constructor(code: QuorateErrorCode, message: string, node?: string) {
    super(message);
    this.code = code;
    if (node !== undefined) this.node = node;
  }
}

/** Returns the result of `make`. An error of the given class is rethrown as a `QuorateError` with `code`. */
export function mapError<Result>(
  code: QuorateErrorCode,
  errorClass: new (...args: never[]) => Error,
  make: () => Result,
): Result {
  try {
    return make();
  } catch (error) {
    throw error instanceof errorClass ? new QuorateError(code, error.message) : error;
  }
}

export function createNotPlayerError(node: string): QuorateError {
  return new QuorateError('bad-fault', `This tab does not play ${node} by hand.`);
}
