import {
  decodeLogCommand,
  decodeResult,
  listEntryOperations,
  tryDecodeOperation,
} from '@quorate/protocols/commands';
import type { Index, NodeId, Violation } from '@quorate/protocols/core';
import { createStore, encodeOperation } from '@quorate/runtime/store';

/** The path that all checked requests read or write. Its version reveals the order in which they executed. */
export const fifoPath = '/fifo';

type CheckedRequest = {
  readonly node: NodeId;
  readonly stream: number;
  /** The version that a write created, or 0.5 more than the version that a read returned. Null until then. */
  position: number | null;
  hasResult: boolean;
};

/**
 * Checks that each client's requests execute at most once and in submission order, and that their results arrive in
 * that order. It finds the writes in the committed log, so it also covers those that have timed out.
 */
export class FifoClientOrderChecker {
  private readonly store = createStore();
  private readonly requests: CheckedRequest[] = [];
  private readonly report: (violation: Violation) => void;
  private version = 0;

  constructor(report: (violation: Violation) => void) {
    this.report = report;
  }

  /**
   * Registers a request and returns its id. Requests with the same `stream` must stay in order. The value of a write
   * must be an array that starts with the id.
   */
  onRequest(node: NodeId, stream: number): number {
    return this.requests.push({ node, stream, position: null, hasResult: false }) - 1;
  }

  /** Records the arrival of a result. `versionRead` is null for a write. */
  onResult(id: number, versionRead: number | null): void {
    const request = this.requests[id];
    if (request === undefined) return;
    if (versionRead !== null) this.recordExecution(id, request, versionRead + 0.5);
    request.hasResult = true;
    if (this.requests.slice(id + 1).some(({ stream, hasResult }) => stream === request.stream && hasResult))
      this.fail(request, `the result of request ${id} arrived after that of a later request`);
  }

  /** Records a committed entry, from whichever node commits it first. */
  onCommit(index: Index, entry: Uint8Array | null): void {
    if (index !== this.store.appliedIndex + 1) return;
    this.store.apply(index, entry);
    const current = decodeResult(this.store.query(encodeOperation({ op: 'get', path: fifoPath })));
    if (entry === null || current.op !== 'get' || current.version === this.version) return;
    const client = decodeLogCommand(entry)?.client;
    for (const operation of listEntryOperations(entry)) {
      const command = tryDecodeOperation(operation);
      if (command?.op !== 'put' || command.path !== fifoPath || !Array.isArray(command.value)) continue;
      this.version += 1;
      const id = Number(command.value[0]);
      const request = this.requests[id];
      // A hostile client may submit a copy under its own name.
      if (request !== undefined && request.node === client) this.recordExecution(id, request, this.version);
    }
    this.version = current.version;
  }

  private recordExecution(id: number, request: CheckedRequest, at: number): void {
    if (request.position !== null) return this.fail(request, `request ${id} executed twice`);
    request.position = at;
    const other = this.requests.findIndex(
      ({ stream, position }, otherId) =>
        stream === request.stream && position !== null && (otherId < id ? position > at : position < at),
    );
    if (other >= 0)
      this.fail(request, `request ${Math.max(id, other)} executed before request ${Math.min(id, other)}`);
  }

  private fail({ node }: CheckedRequest, reason: string): void {
    this.report({ invariant: 'fifo-client-order', node, reason });
  }
}
