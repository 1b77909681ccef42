import type { RequestError, RequestId } from '../core/index.js';
import type { Instance } from './instance.js';
import { maxPendingRequests } from './limits.js';

export type RequestResult =
  | { readonly ok: true; readonly result: Uint8Array }
  | { readonly ok: false; readonly error: RequestError };

/** Tracks the pending requests that this node's users have submitted to a run. */
export class UserRequests {
  private readonly pending = new Map<RequestId, (answer: RequestResult) => void>();
  private next: RequestId = 1;
  private closed = false;

  /**
   * Assigns an id to a user's request and calls `dispatch` to pass it to the process `target`. Returns the
   * id, or null if the request was rejected immediately, for example because there is no `target`.
   */
  submit(
    target: Instance | undefined,
    done: (answer: RequestResult) => void,
    dispatch: (target: Instance, request: RequestId) => void,
  ): RequestId | null {
    if (target === undefined || this.closed) return refuse(done, 'stopped');
    if (this.pending.size >= maxPendingRequests) return refuse(done, 'busy');
    const request = this.next++;
    this.pending.set(request, done);
    dispatch(target, request);
    return request;
  }

  answer(request: RequestId, answer: Uint8Array | RequestError): void {
    const done = this.pending.get(request);
    if (done === undefined) return;
    this.pending.delete(request);
    done(typeof answer === 'string' ? { ok: false, error: answer } : { ok: true, result: answer });
  }

  /** Fails all pending and future requests with a `stopped` error. */
  close(): void {
    this.closed = true;
    for (const done of [...this.pending.values()]) done({ ok: false, error: 'stopped' });
    this.pending.clear();
  }
}

function refuse(done: (answer: RequestResult) => void, error: RequestError): null {
  done({ ok: false, error });
  return null;
}
