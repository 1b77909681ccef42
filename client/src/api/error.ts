import type { RequestResult } from '@quorate/runtime';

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
  'group-too-small',
  'rules-locked',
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
  'code-in-use',
  'outdated-room',
  'outside-network',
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

/** The error message for each code with which a request to the cluster can fail. */
export const requestErrorMessages = {
  crashed: 'This node crashed before the reply arrived.',
  stopped: 'The run was stopped before the reply arrived.',
  timeout: 'The request timed out. Check that a majority is reachable.',
  busy: 'This tab has submitted too many commands at once. Wait a moment, then try again.',
  'session-expired': 'This session has expired.',
  'too-large': 'The command is too large.',
  'bad-command': 'The store rejected the command.',
  unsupported: 'This protocol does not support that operation.',
  'change-in-progress': 'Another change is in progress. Wait until it completes.',
  conflict: 'Another election has taken place since this change was requested.',
  'bad-voters': 'These nodes cannot be voters, or the intended leader is not a voter.',
  'not-caught-up':
    'A new voter did not catch up in time. Check that it is present. The voters are unchanged.',
  'not-transferred': 'The intended leader did not take over in time.',
} as const;

/** The error message for each reason why a single step can fail. */
export const stepErrorMessages = {
  crashed: 'This node has crashed.',
  'not-paused': 'The run is not paused. Pause it first.',
  'not-pending': 'That message or timer is no longer pending at the node.',
  'not-first': 'This protocol assumes FIFO links. Deliver the earlier message from the same sender first.',
} as const;

/** Returns the result bytes of a successful request, or a `QuorateError` for a failed one. */
export function toResultBytesOrError(answer: RequestResult | 'crashed'): Uint8Array | QuorateError {
  if (answer !== 'crashed' && answer.ok) return answer.result;
  const code = answer === 'crashed' ? answer : answer.error;
  return new QuorateError(code, requestErrorMessages[code]);
}
