import quickJs from '@jitl/quickjs-wasmfile-release-sync';
import {
  newQuickJSWASMModuleFromVariant,
  newVariant,
  type QuickJSContext,
  type QuickJSSyncVariant,
} from 'quickjs-emscripten-core';
import { ProgramError } from '../step.js';
import { addMetering } from './metering.js';

type Global = { value: number };
type Instance = { readonly exports: { readonly fuel: Global; readonly stackPointer: Global } };

/** The parts of the standard API that this file uses. This package is compiled without any platform's types. */
declare const WebAssembly: {
  compile(bytes: Uint8Array): Promise<object>;
  instantiate(module: object, imports: unknown): Promise<Instance>;
  Memory: new (pages: { initial: number; maximum: number }) => { readonly buffer: ArrayBuffer };
};

/** 24 MiB in WebAssembly pages, of which about 18 MiB are available to a program. */
const memoryPages = 384;

/** One WebAssembly instance of QuickJS. It shares no memory with any other. */
export type EngineInstance = Instance['exports'] & {
  readonly context: QuickJSContext;
  readonly memory: Uint8Array;
};

/** The compiled QuickJS module. */
export type Engine = { instantiate(): Promise<EngineInstance> };

/** Compiles the engine. `wasm` is the content of `@jitl/quickjs-wasmfile-release-sync/wasm`. */
export async function compileEngine(wasm: Uint8Array): Promise<Engine> {
  const module = await WebAssembly.compile(addMetering(wasm));
  return { instantiate: () => instantiate(module) };
}

function instantiate(module: object): Promise<EngineInstance> {
  // QuickJS's own memory limit does not work under Emscripten, so the memory has a fixed size instead.
  const wasmMemory = new WebAssembly.Memory({ initial: memoryPages, maximum: memoryPages });
  return new Promise((resolve, reject) => {
    let globals: Instance['exports'];
    const instantiateWasm = (imports: unknown, onSuccess: (instance: never) => void) => {
      WebAssembly.instantiate(module, imports)
        .then((instance) => {
          globals = instance.exports;
          onSuccess(instance as never);
        })
        .catch(reject);
      return {};
    };
    // Without `locateFile`, the loader resolves a relative URL, which fails in a script from a blob.
    const locateFile = (file: string) => file;
    const emscriptenModule = { instantiateWasm, locateFile, postRun: [checkAllocations] };
    // The package's types describe its CommonJS build, whose default export is wrapped.
    const variant = newVariant(quickJs as unknown as QuickJSSyncVariant, {
      wasmMemory: wasmMemory as never,
      emscriptenModule,
    });
    newQuickJSWASMModuleFromVariant(variant)
      .then((quickJsModule) => {
        const { fuel, stackPointer } = globals;
        resolve({
          fuel,
          stackPointer,
          context: quickJsModule.newContext(),
          memory: new Uint8Array(wasmMemory.buffer),
        });
      })
      .catch(reject);
  });
}

/**
 * Makes the host's allocations throw when the memory is full. The bindings do not check for a null pointer, and
 * would copy a script or a message over the engine's static data.
 */
function checkAllocations(bindings: { _malloc(bytes: number): number }): void {
  const allocate = bindings._malloc;
  bindings._malloc = (bytes) => {
    const pointer = allocate(bytes);
    if (pointer === 0) throw new ProgramError('memory', 'InternalError: out of memory');
    return pointer;
  };
}

/** Size of the engine's stack, which lies between its static data and its heap and is empty between calls. */
const stackBytes = 5 * 1024 * 1024;

/**
 * Saves the state of an instance between calls, and returns a function that restores it. Restoring is much faster
 * than creating a context, and also repairs an instance that trapped in the middle of a call.
 */
export function saveInstance({ memory, stackPointer }: EngineInstance): () => void {
  const stackTop = stackPointer.value;
  const staticBytes = stackTop - stackBytes;
  if (staticBytes <= 0) throw new RangeError('unexpected memory layout');
  // The allocator writes a marker at the end of the heap, so everything after the last non-zero word is unused.
  const words = new Int32Array(memory.buffer);
  let usedWords = words.length;
  while (words[usedWords - 1] === 0) usedWords -= 1;
  const staticData = memory.slice(0, staticBytes);
  const heap = memory.slice(stackTop, 4 * usedWords);
  return () => {
    memory.set(staticData);
    memory.set(heap, stackTop);
    stackPointer.value = stackTop;
  };
}
