import { signal } from '@preact/signals';
import nodeWorkerUrl from 'node-worker-url';
import type { NodeWorkerCallbacks, NodeWorkerConnection } from '../../node/index.js';
import type { FromWorkerMessage, ProgramRequest } from '../../node/worker/messages.js';
import type { Room } from '../../room/index.js';
import { copyScriptToBlobUrl } from './worker-copy.js';

/** Blob URL of the in-memory copy of the worker's scripts, or null if they have not been copied. */
let copy: string | null = null;

type StartedWorker = { readonly worker: Worker; readonly script: string };

/** The workers that `warm-up.ts` has started and that no node has taken yet. */
export const warmWorkers = new Set<StartedWorker>();

/**
 * Whether downloading the worker's scripts has failed, because the server is offline or has been upgraded.
 */
export const hasWorkerDownloadFailed = signal(false);

/**
 * Copies the worker's scripts into memory, so that a crashed node can restart without the server. Does
 * nothing if they are already copied.
 */
export function cacheWorkerScripts(): void {
  // The development server serves unbundled modules, which cannot be copied.
  if (import.meta.env.DEV || copy !== null) return;
  copyScriptToBlobUrl(nodeWorkerUrl).then(
    (address) => {
      copy = address;
      hasWorkerDownloadFailed.value = false;
      performance.mark('worker cached');
    },
    (cause: unknown) => {
      hasWorkerDownloadFailed.value = true;
      console.warn('Could not copy the worker’s scripts:', cause);
    },
  );
}

/**
 * Starts the Web Worker that runs this tab's node. It prefers the in-memory copy of the scripts, because the
 * server may be offline or upgraded.
 */
export function startWorker(
  { onMessage, onError }: NodeWorkerCallbacks,
  getRoom: () => Room,
): NodeWorkerConnection {
  const [started = createWorker()] = warmWorkers;
  if (started === null) {
    setTimeout(() => onError('this browser could not start a worker'));
    return { post: () => undefined, terminate: () => undefined };
  }
  warmWorkers.delete(started);
  const { worker, script } = started;
  worker.onmessage = ({ data }: MessageEvent<FromWorkerMessage | ProgramRequest>) => {
    if (data.type !== 'loadProgram') return onMessage(data);
    import('./send-program.js')
      .then(({ sendProgram }) => sendProgram(data, getRoom()))
      .catch((cause: unknown) => onError(`its program could not be loaded (${String(cause)})`));
  };
  worker.onerror = (event: Event) => {
    if (event instanceof ErrorEvent) return onError(event.message);
    // A plain Event means that the script did not load. A static host's CSP may forbid the copy, so the next start uses the network.
    if (script === copy) copy = null;
    else hasWorkerDownloadFailed.value = true;
    onError('the worker’s script could not be loaded');
  };
  return {
    post: (message, transfer = []) => worker.postMessage(message, transfer),
    terminate: () => worker.terminate(),
  };
}

/** Returns a new worker without a node, or null if the browser refuses. */
export function createWorker(triesLeft = 1): StartedWorker | null {
  const script = copy ?? nodeWorkerUrl;
  try {
    return { worker: new Worker(script, { type: 'module' }), script };
  } catch (cause) {
    if (triesLeft > 0) return createWorker(triesLeft - 1);
    console.error('Could not start the node worker:', cause);
    return null;
  }
}
