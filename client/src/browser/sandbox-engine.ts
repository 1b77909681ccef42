/// <reference types="vite/client" />
import wasmUrl from '@jitl/quickjs-wasmfile-release-sync/wasm?url';
import { compileEngine, type Engine } from '@quorate/grader/sdk';

/** Returns a function that calls `load` once, and again only after it has failed. */
function loadOnce<Result>(load: () => Promise<Result>): () => Promise<Result> {
  let loading: Promise<Result> | null = null;
  return () => {
    loading ??= load().catch((error: unknown) => {
      loading = null;
      throw error;
    });
    return loading;
  };
}

/**
 * Downloads the sandbox's WebAssembly module, which the offline file contains as a data URL. A worker that starts
 * from a blob cannot resolve the module's URL, so its page must send it a copy of these bytes for `compileEngine`.
 */
export const loadEngineBytes = loadOnce(async (): Promise<Uint8Array> => {
  const response = await fetch(wasmUrl);
  if (!response.ok) throw new Error(`${wasmUrl} responded with status ${response.status}`);
  return new Uint8Array(await response.arrayBuffer());
});

/** Downloads and compiles the engine that runs users' protocols. */
export const loadEngine = /* @__PURE__ */ loadOnce(
  async (): Promise<Engine> => compileEngine(await loadEngineBytes()),
);
