import type { RequestError, RequestId } from '../../../core/index.js';
import type { ClientState, PbftClientStepContext, PendingOperation } from './client-state.js';

const retryTimer = 'retry';
/** Returns the operations that are waiting to be sent or answered. */
export function pendingOperations({ waiting, inFlight }: ClientState): readonly PendingOperation[] {
  return [...waiting, ...inFlight.flatMap(({ operations }) => operations)].filter((asked) => asked !== null);
}

export function enqueue(
  step: PbftClientStepContext,
  request: RequestId,
  mode: PendingOperation['mode'],
  operation: Uint8Array,
): void {
  const { state, now } = step;
  const deadlineAt = now + state.options.requestTimeoutMs;
  state.waiting.push({ id: state.nextId, request, mode, operation, deadlineAt, sequence: 0 });
  state.nextId += 1;
  scheduleRetry(step, deadlineAt);
}

export function refuse(step: PbftClientStepContext, request: RequestId, error: RequestError): void {
  step.effects.push({ type: 'refuse', request, error });
}

/**
 * Placeholder sequence number for a read that must go through consensus like a write. The read gets its real
 * number when it is sent.
 */
export const unassignedSequence = -1;
export function reply(step: PbftClientStepContext, { request }: PendingOperation, result: Uint8Array): void {
  step.effects.push({ type: 'reply', request, result });
}

export function removeCompletedRequests(state: ClientState): void {
  const open = state.inFlight.filter(({ operations }) => operations.some((each) => each !== null));
  state.inFlight.splice(0, state.inFlight.length, ...open);
}

/** Ensures that the retry timer fires no later than the time `at`, in milliseconds. */
export function scheduleRetry(step: PbftClientStepContext, at: number): void {
  const { state, now } = step;
  if (state.wakeAt !== null && state.wakeAt <= at) return;
  state.wakeAt = at;
  step.effects.push({ type: 'setTimer', timer: retryTimer, afterMs: Math.max(0, at - now) });
}
