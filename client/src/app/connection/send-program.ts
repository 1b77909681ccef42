import nodeProgramUrl from 'node-program-url';
import { loadEngineBytes } from '../../browser/sandbox-engine.js';
import { chooseSource } from '../../editor/programs/consent.js';
import type { ProgramFiles, ProgramRequest } from '../../node/worker/messages.js';
import type { Room } from '../../room/index.js';
import { explainMissingFeature } from '../../workbench/browser-support/missing-feature.js';
import { copyScriptToBlobUrl } from './worker-copy.js';

/**
 * How long a worker may take to load a program. Without a timeout, malicious code could hang the compiler.
 */
const loadTimeoutMs = 30_000;

/**
 * The URL of the script that runs users' programs. In production it is a blob URL, created on first use, so
 * that a node can restart while the server is offline. The development server's modules cannot be copied.
 */
let scriptUrl = import.meta.env.DEV ? nodeProgramUrl : null;

/**
 * Sends a node worker what it needs to run a user's program, and resolves once it has compiled that program. If this
 * rejects, the caller must terminate the worker.
 */
export async function sendProgram({ options, port }: ProgramRequest, room: Room): Promise<void> {
  const missing = explainMissingFeature('WebAssembly');
  if (missing !== null) throw new Error(missing);
  const [url, wasm] = await Promise.all([
    scriptUrl ?? copyScriptToBlobUrl(nodeProgramUrl),
    loadEngineBytes(),
  ]);
  scriptUrl = url;
  const source = chooseSource(room, options);
  port.postMessage({ scriptUrl, wasm, source } satisfies ProgramFiles);
  await new Promise((resolve, reject) => {
    port.onmessage = resolve;
    setTimeout(() => reject(new Error('compiling it took too long')), loadTimeoutMs);
  }).finally(() => port.close());
}
