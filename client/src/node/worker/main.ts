import type { AnyProtocol } from '@quorate/protocols/core';
import type { CustomOptions } from '@quorate/protocols/custom';
import { encodeTraceEvents } from '@quorate/runtime/wire';
import { openDisk } from '../disk/index.js';
import { signWithKeys, verifySignature } from '../keys/index.js';
import type { ProgramFiles, ProgramRequest, ToWorkerMessage } from './messages.js';
import { NodeWorker } from './node-worker.js';

/** The entry point of the node worker, which the browser runs on its own thread. */

const scope = globalThis as unknown as DedicatedWorkerGlobalScope;
// When a chunk fails to load, Vite dispatches an event on `window` before it throws the error.
Object.assign(scope, { window: scope });

/**
 * How long to wait for a previous worker to release the node's disk files. This page holds the node's
 * identity lock, so that worker must be exiting, but that can take long on a busy device.
 */
const heldTimeoutMs = 30_000;

const registry = () => import('./registry.js');

const worker = new NodeWorker({
  post: (message) => scope.postMessage(message),
  openDisk: (node, options, done) => toCallback(openDisk(node, { ...options, heldTimeoutMs }), done),
  loadRegistry: (done) => toCallback(registry(), done),
  loadProgram: (options, done) => toCallback(loadProgram(options), done),
  clock: {
    nowMs: () => performance.now(),
    dateMs: () => Date.now(),
    schedule: (afterMs, callback) => {
      // A longer delay, which a user's protocol can reach in slow motion, would overflow and fire at once.
      const id = setTimeout(callback, Math.min(afterMs, 0x7fff_ffff));
      return () => clearTimeout(id);
    },
    soon: (run) => queueMicrotask(run),
  },
  wallMs: () => performance.timeOrigin + performance.now(),
  encodeEvents: encodeTraceEvents,
  signatures: {
    sign: (keys, bytes, done) => toCallback(signWithKeys(keys, bytes), done),
    verify: (publicKey, bytes, signature, done) =>
      toCallback(verifySignature(publicKey, bytes, signature), done),
  },
});

scope.onmessage = (event: MessageEvent<ToWorkerMessage>) => worker.receive(event.data);

async function loadProgram(options: CustomOptions): Promise<AnyProtocol> {
  const { port1, port2: port } = new MessageChannel();
  scope.postMessage({ type: 'loadProgram', options, port } satisfies ProgramRequest, [port]);
  const { data } = await new Promise<MessageEvent<ProgramFiles>>((resolve) => {
    port1.onmessage = resolve;
  });
  const code: typeof import('./program.js') = await import(/* @vite-ignore */ data.scriptUrl);
  const engine = await code.compileEngine(data.wasm);
  const protocol = code.createCustomProtocol(options.assignment, data.source, [await engine.instantiate()]);
  port1.postMessage('compiled');
  return protocol;
}

/**
 * Passes a promise's result to `done`. A rejection, or an error thrown by `done`, fails the worker instead of
 * being lost.
 */
function toCallback<T>(promise: Promise<T>, done: (result: T) => void): void {
  promise.then(done).catch((cause: unknown) => worker.fail(cause));
}
