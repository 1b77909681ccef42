import {
  type AdminAction,
  allowsReconfiguration,
  clientInstanceName,
  type RequestError,
  type RequestId,
  serverInstanceName,
} from '@quorate/protocols/core';
import { maxPendingRequests } from './limits.js';
import type { ProcessLoop } from './process-loop.js';
import type { RunServices } from './run-services.js';

export type RequestResult =
  | { readonly ok: true; readonly result: Uint8Array }
  | { readonly ok: false; readonly error: RequestError };

/** Receives the result of a request, exactly once. */
export type RequestCallback = (answer: RequestResult) => void;

/** How a write may be sent together with other writes. */
export type RequestHints = {
  /** Another request follows immediately, so the write may wait for it. */
  readonly hasMore?: boolean;
  /** The write may share a log entry with others. Ignored in slow motion, where a class watches each entry. */
  readonly mayBatch?: boolean;
};

/** Tracks the pending requests that this node's users have submitted to a run. */
export class UserRequests {
  private readonly run: RunServices;
  private readonly pending = new Map<RequestId, RequestCallback>();
  private next: RequestId = 1;
  private closed = false;

  constructor(run: RunServices) {
    this.run = run;
  }

  /** Submits a write or a read. Returns the request's id, or null if it was rejected immediately. */
  request(
    kind: 'propose' | 'read',
    operation: Uint8Array,
    done: RequestCallback,
    { hasMore, mayBatch }: RequestHints = {},
  ): RequestId | null {
    const { spec, node } = this.run;
    if (spec.protocol.kind === 'broadcast' && node.quotas?.admitOwnBroadcast(operation.length) === false)
      return refuse(done, 'busy');
    const isFullSpeed = node.clock.speed >= 1 && !node.clock.paused;
    if (kind === 'propose' && !isFullSpeed) this.run.tracer.traceSubmission(operation);
    const hints = { ...(hasMore && { hasMore }), ...(mayBatch && isFullSpeed && { mayBatch }) };
    return this.submit(done, (target, request) =>
      target.request({ type: kind, request, operation, ...hints }),
    );
  }

  /** Submits an administrator's request to change the voters or the leader. A successful result is empty. */
  control(action: AdminAction, done: RequestCallback): RequestId | null {
    const { protocol, options } = this.run.spec;
    const isSupported =
      action.kind === 'reconfigure' ? allowsReconfiguration(protocol, options) : protocol.voters.canChange;
    if (!isSupported) return refuse(done, 'unsupported');
    return this.submit(done, (target, request) => target.request({ type: 'control', request, action }));
  }

  /** Assigns an id to a request and dispatches it to the client process, or to the server if there is none. */
  private submit(
    done: RequestCallback,
    dispatch: (target: ProcessLoop, request: RequestId) => void,
  ): RequestId | null {
    const target = this.run.loops.get(clientInstanceName) ?? this.run.loops.get(serverInstanceName);
    if (target === undefined || this.closed) return refuse(done, 'stopped');
    if (this.pending.size >= maxPendingRequests) return refuse(done, 'busy');
    const request = this.next++;
    this.pending.set(request, this.startTimeout(request, done));
    dispatch(target, request);
    return request;
  }

  /** Starts the protocol's request timeout, if it has one. Returns a callback that also cancels the timeout. */
  private startTimeout(request: RequestId, done: RequestCallback): RequestCallback {
    const { requestTimeoutMs } = this.run.spec.protocol;
    if (requestTimeoutMs === undefined) return done;
    const cancel = this.run.node.clock.schedule(requestTimeoutMs, () => this.answer(request, 'timeout'));
    return (answer) => {
      cancel();
      done(answer);
    };
  }

  answer(request: RequestId, answer: Uint8Array | RequestError): void {
    const done = this.pending.get(request);
    if (done === undefined) return;
    this.pending.delete(request);
    if (answer === 'busy') this.run.node.quotas?.countOwnRefusal();
    done(typeof answer === 'string' ? { ok: false, error: answer } : { ok: true, result: answer });
  }

  /** Fails all pending and future requests with a `stopped` error. */
  close(): void {
    this.closed = true;
    for (const done of [...this.pending.values()]) done({ ok: false, error: 'stopped' });
    this.pending.clear();
  }
}

function refuse(done: RequestCallback, error: RequestError): null {
  done({ ok: false, error });
  return null;
}
