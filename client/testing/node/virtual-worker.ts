import type { AnyProtocol } from '@quorate/protocols/core';
import type { CustomOptions } from '@quorate/protocols/custom';
import { DiskError } from '@quorate/runtime';
import { encodeTraceEvents } from '@quorate/runtime/wire';
import type { Scheduler } from '../../src/net/index.js';
import type { NodeWorkerCallbacks, NodeWorkerConnection } from '../../src/node/node-handle.js';
import type { FromWorkerMessage, ToWorkerMessage } from '../../src/node/worker/messages.js';
import { NodeWorker } from '../../src/node/worker/node-worker.js';
import * as registry from '../../src/node/worker/registry.js';
import type { VirtualDisks } from './virtual-disks.js';
import { createFakeSignatureScheme, createVirtualWorkerClock } from './virtual-ports.js';

export type ProgramLoader = (options: CustomOptions) => AnyProtocol;

/**
 * Returns whether a message between page and worker must be cloned, as `postMessage` would do. Network frames
 * and traces are not cloned: they are never modified, and cloning them would take a tenth of the simulation's
 * time.
 */
function needsCopy({ type }: FromWorkerMessage | ToWorkerMessage): boolean {
  return type !== 'frame' && type !== 'frames' && type !== 'trace';
}

/**
 * Starts a simulated Web Worker that runs a node on the current thread, with a simulated clock. As with a
 * real worker, its messages are copied and delivered asynchronously. `encode` serializes its trace events.
 */
export function startVirtualWorker(
  scheduler: Scheduler,
  disks: VirtualDisks,
  { onMessage, onError }: NodeWorkerCallbacks,
  encode = encodeTraceEvents,
  loadProgram: ProgramLoader = () => {
    throw new Error('this test provides no programs');
  },
): NodeWorkerConnection {
  let isAlive = true;
  const whileAlive = (run: () => void) => () => {
    if (isAlive) run();
  };
  const postToPage = (run: () => void): unknown => scheduler.after(0, whileAlive(run));
  const turn = (run: () => void): (() => void) =>
    whileAlive(() => {
      try {
        run();
      } catch (cause) {
        postToPage(() => onError(cause instanceof Error ? cause.message : String(cause)));
      }
    });
  /** The worker's scheduler. Its callbacks stop running when the worker is terminated. */
  const time: Scheduler = {
    now: () => scheduler.now(),
    dateMs: () => scheduler.dateMs(),
    after: (delayMs, run) => scheduler.after(delayMs, turn(run)),
    soon: (run) => scheduler.soon(turn(run)),
  };
  const startedAtMs = scheduler.dateMs() - scheduler.now();
  const worker = new NodeWorker({
    post: (message) => {
      const copy = needsCopy(message) ? structuredClone(message) : message;
      postToPage(() => onMessage(copy));
    },
    openDisk: (node, options, done) =>
      time.after(0, () => {
        const opened = disks.open(node, options, (afterMs, callback) => time.after(afterMs, callback));
        if (opened instanceof DiskError) worker.fail(opened);
        else done(opened);
      }),
    loadRegistry: (done) => time.soon(() => done(registry)),
    loadProgram: (options, done) => time.soon(() => done(loadProgram(options))),
    clock: createVirtualWorkerClock(time),
    wallMs: () => startedAtMs + scheduler.now(),
    signatures: createFakeSignatureScheme(time),
    encodeEvents: encode,
  });
  return {
    post: (message, transfer = []) => {
      const copy = needsCopy(message) ? structuredClone(message, { transfer }) : message;
      time.after(0, () => worker.receive(copy));
    },
    terminate: () => {
      isAlive = false;
    },
  };
}
