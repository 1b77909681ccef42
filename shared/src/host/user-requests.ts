import type { RequestError, RequestId } from '../core/index.js';
import type { Instance } from './instance.js';
import { requestsMax } from './limits.js';

export type RequestAnswer =
  | { readonly ok: true; readonly result: Uint8Array }
  | { readonly ok: false; readonly error: RequestError };

/**
 * The checkpoint of `UserRequests`: the next id and the pending ids in ascending order. Callbacks are not
 * saved.
 */
export type RequestsImage = { readonly next: RequestId; readonly open: readonly RequestId[] };

/** Tracks the pending requests that this node's users have submitted to a run. */
export class UserRequests {
  readonly #open = new Map<RequestId, (answer: RequestAnswer) => void>();
  #next: RequestId = 1;
  #closed = false;

  /**
   * Assigns a request id and calls `dispatch` to pass the request to `target`, which is undefined if this
   * node has no suitable instance. Returns the id, or null if the request was rejected immediately.
   */
  ask(
    asked: Instance | undefined,
    done: (answer: RequestAnswer) => void,
    make: (asked: Instance, request: RequestId) => void,
  ): RequestId | null {
    if (asked === undefined || this.#closed) return refuse(done, 'stopped');
    if (this.#open.size >= requestsMax) return refuse(done, 'busy');
    const request = this.#next++;
    this.#open.set(request, done);
    make(asked, request);
    return request;
  }

  /** Attaches `done` to a request restored from a checkpoint. Without this call the result is discarded. */
  hear(request: RequestId, done: (answer: RequestAnswer) => void): void {
    if (this.#open.has(request)) this.#open.set(request, done);
  }

  image(): RequestsImage {
    return { next: this.#next, open: [...this.#open.keys()] };
  }

  restore({ next, open }: RequestsImage): void {
    this.#next = next;
    for (const request of open) this.#open.set(request, () => undefined);
  }

  answer(request: RequestId, answer: Uint8Array | RequestError): void {
    const done = this.#open.get(request);
    if (done === undefined) return;
    this.#open.delete(request);
    done(typeof answer === 'string' ? { ok: false, error: answer } : { ok: true, result: answer });
  }

  /** Fails all pending and future requests with `stopped`. */
  close(): void {
    this.#closed = true;
    for (const done of [...this.#open.values()]) done({ ok: false, error: 'stopped' });
    this.#open.clear();
  }
}

function refuse(done: (answer: RequestAnswer) => void, error: RequestError): null {
  done({ ok: false, error });
  return null;
}
