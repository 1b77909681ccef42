import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { compileEngine, type Engine } from '../src/sdk/index.js';

const { resolve } = createRequire(import.meta.url);
let engine: Promise<Engine> | undefined;

/** Compiles the sandbox's engine under Node.js, once per thread. */
export function loadEngine(): Promise<Engine> {
  engine ??= compileEngine(readFileSync(resolve('@jitl/quickjs-wasmfile-release-sync/wasm')));
  return engine;
}

/** Returns the content of a file in `shared/protocols/examples`. */
export function readExample(file: string): string {
  return readFileSync(resolve(`@quorate/protocols/examples/${file}`), 'utf8');
}
