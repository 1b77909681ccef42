import type { AnyProtocol, NodeId } from '@quorate/protocols/core';
import type { CustomOptions } from '@quorate/protocols/custom';
import type { Clock } from '@quorate/runtime';
import type { TraceEvent } from '@quorate/runtime/trace';
import type { OpenDiskOptions, OpenedDisk } from '../disk/index.js';
import type { StoredKeys } from '../keys/index.js';
import type { FromWorkerMessage } from './messages.js';

/** The worker thread's clock. Unlike the page's timers, its timers are not throttled in a hidden tab. */
export type WorkerClock = Clock & {
  /** Runs a callback at the end of the current event loop turn. */
  soon(run: () => void): void;
};

/** Asynchronous signing and signature verification. */
export type AsyncSignatureScheme = {
  sign(keys: StoredKeys, bytes: Uint8Array, done: (signature: Uint8Array) => void): void;
  verify(
    publicKey: Uint8Array,
    bytes: Uint8Array,
    signature: Uint8Array,
    done: (isValid: boolean) => void,
  ): void;
};

/**
 * The platform services that a `NodeWorker` depends on, such as messaging, disk and clock. If an operation
 * fails, it calls the worker's `fail` method instead of its callback.
 */
export type WorkerPorts = {
  /** Posts a message to the page. */
  readonly post: (message: FromWorkerMessage) => void;
  /** Opens or creates the node's disk and calls `done` asynchronously. */
  readonly openDisk: (node: NodeId, options: OpenDiskOptions, done: (opened: OpenedDisk) => void) => void;
  /** Loads the protocol that runs a user's program, and calls `done` asynchronously. */
  readonly loadProgram: (options: CustomOptions, done: (protocol: AnyProtocol) => void) => void;
  readonly clock: WorkerClock;
  /**
   * Returns ms since the Unix epoch, unaffected by changes to the system clock. Used only to timestamp trace
   * data.
   */
  readonly wallMs: () => number;
  readonly signatures: AsyncSignatureScheme;
  /** Encodes trace events in the format that is sent to other tabs. */
  readonly encodeEvents: (events: readonly TraceEvent[]) => Uint8Array;
};
