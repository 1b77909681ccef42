import type { RequestResult } from '@quorate/runtime';
import { QuorateError } from './error.js';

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
  'not-first': 'An earlier message from the same sender must be delivered first, because channels are FIFO.',
} as const;

/** Returns the result bytes of a successful request, or a `QuorateError` for a failed one. */
export function toResultBytesOrError(answer: RequestResult | 'crashed'): Uint8Array | QuorateError {
  if (answer !== 'crashed' && answer.ok) return answer.result;
  const code = answer === 'crashed' ? answer : answer.error;
  return new QuorateError(code, requestErrorMessages[code]);
}
