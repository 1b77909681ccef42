import { isReadCommand, noOperation, tryDecodeOperation } from '../../commands/index.js';
import type { Index } from '../../core/index.js';
import type { ClientState, ClientStepContext, FifoOrderState, PendingClientRequest } from './client-state.js';
import {
  enqueueRequest,
  reissueRead,
  removeFromInFlightMessage,
  reportRequestError,
  scheduleRetryTimerNoLaterThan,
} from './requests.js';
import { startCommand } from './sending.js';
import { completeRequest } from './session.js';

/*
 * The client's part of FIFO client order (Hunt et al., "ZooKeeper", section 2.3). Consecutive writes are pipelined, and
 * the leader must refuse one that arrives early. Consecutive reads are pipelined too. A retried read could observe a
 * later write, so a read is in flight together with writes only if it goes through the log as they do.
 */

/** Number of pending requests at which reads stop entering the log, so that their results fit in the session's cache. */
const maxPendingForLoggedRead = 64;

export function createFifoOrderState(): FifoOrderState {
  return { queued: [], abandonedSequence: 0, lastRead: { applied: 0, nextRequest: 0 } };
}

/** Delivers the results and starts the commands whose turn has come. Call it before sending. */
export function advanceInFifoOrder(step: ClientStepContext, fifo: FifoOrderState): void {
  deliverHeldResults(step, fifo);
  startQueuedCommands(step, fifo);
}

/** Returns whether a request is a user's read or write.  */
export function isUserCommand({ request, action }: PendingClientRequest): boolean {
  return request !== null && action === null;
}

/** Stops retrying a request, and keeps its result until all earlier commands have finished. */
export function holdResult(
  state: ClientState,
  request: PendingClientRequest,
  result: Uint8Array,
  applied: Index,
): void {
  removeFromInFlightMessage(state, request);
  request.held ??= { result, applied };
  request.resendAt = request.deadlineAt;
}

/** Returns the request from which to resend after a `retry` response. For a write, the leader may lack any earlier one. */
export function findRetryStart(state: ClientState, request: PendingClientRequest): PendingClientRequest {
  if (state.fifo === null || request.mode !== 'write' || request.messageId === 0) return request;
  return state.requests.find(isUnansweredWrite) ?? request;
}

function isUnansweredWrite({ mode, held }: PendingClientRequest): boolean {
  return mode === 'write' && held === null;
}

function deliverHeldResults(step: ClientStepContext, fifo: FifoOrderState): void {
  const { state } = step;
  if (state.requests.every(({ held }) => held === null)) return;
  // A reissued read moves to the end of the queue, but the user's ids are in submission order.
  const commands = state.requests.filter(isUserCommand).sort((a, b) => Number(a.request) - Number(b.request));
  for (const command of commands) {
    const { held, mode } = command;
    // An earlier result may have expired the session, which removes requests.
    if (held === null || isStaleRead(fifo, command) || !state.requests.includes(command)) break;
    command.held = null;
    command.resendAt = step.now;
    completeRequest(step, command, held.result);
    if (mode === 'read') fifo.lastRead = { applied: held.applied, nextRequest: state.nextRequest };
  }
  for (const read of state.requests.filter((each) => isStaleRead(fifo, each))) reissueRead(state, read);
}

/** Returns whether a read was in flight together with the last completed read, and saw an older state. */
function isStaleRead({ lastRead }: FifoOrderState, { id, mode, held }: PendingClientRequest): boolean {
  return mode === 'read' && held !== null && id < lastRead.nextRequest && held.applied < lastRead.applied;
}

function startQueuedCommands(step: ClientStepContext, fifo: FifoOrderState): void {
  const { queued } = fifo;
  for (let next = queued[0]; next !== undefined; next = queued[0]) {
    if (next.deadlineAt <= step.now) reportRequestError(step, next.request, 'timeout');
    else if (mayStart(step.state, fifo, next.isRead)) startCommand(step, next);
    else if (shouldReadThroughLog(step.state, fifo, next.operation))
      startCommand(step, { ...next, isRead: false });
    else {
      fenceAbandonedWrite(step, fifo);
      return scheduleRetryTimerNoLaterThan(step, next.deadlineAt);
    }
    queued.shift();
  }
}

function mayStart({ requests }: ClientState, fifo: FifoOrderState, isRead: boolean): boolean {
  if (isRead && fifo.abandonedSequence > 0) return false;
  const pending = requests.find(isUserCommand);
  return pending === undefined || (pending.mode === 'read') === isRead;
}

/** Returns whether `operation` is a read that would delay a later write by waiting for the earlier ones. */
function shouldReadThroughLog(state: ClientState, fifo: FifoOrderState, operation: Uint8Array): boolean {
  if (state.requests.length >= maxPendingForLoggedRead || !mayStart(state, fifo, false)) return false;
  if (fifo.queued.every(({ isRead }) => isRead)) return false;
  const command = tryDecodeOperation(operation);
  return command !== null && isReadCommand(command);
}

/** Ensures that a write follows the abandoned one. Once it has executed, the abandoned write no longer can. */
function fenceAbandonedWrite(step: ClientStepContext, { abandonedSequence }: FifoOrderState): void {
  if (abandonedSequence > 0 && !step.state.requests.some(isUnansweredWrite))
    enqueueRequest(step, null, 'write', noOperation);
}

/** Schedules all writes after one that must be resent to be sent together with it (go-back-N). */
export function alignWriteRetries(state: ClientState): void {
  let resendAt: number | null = null;
  for (const request of state.requests) {
    if (!isUnansweredWrite(request)) continue;
    if (resendAt !== null) {
      removeFromInFlightMessage(state, request);
      request.resendAt = resendAt;
    } else if (request.messageId === 0) resendAt = request.resendAt;
  }
}
