import { Session } from 'node:inspector';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import * as v from 'valibot';
import type { FuzzFailures } from './outcome.js';

setFlagsFromString('--expose-gc');
const collectGarbage: unknown = runInNewContext('gc');

/** Returns the bytes used by this thread's objects and buffers after a garbage collection. */
function bytesInUse(): number {
  if (typeof collectGarbage !== 'function') throw new Error('This JavaScript engine does not expose gc().');
  collectGarbage();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

/**
 * Heap growth allowed in the second half of a run. It covers the signature caches (4 MB in each of three
 * runtimes), compiled code and the encoder's buffer for the largest message.
 */
export const maxHeapGrowthBytes = 20 * 1024 * 1024;

/** Compares the heap usage at the end of a run with that at its midpoint. */
export class HeapGrowthMeter {
  #middleBytes = 0;

  /** Records the heap usage. Call it once, at the midpoint of the run. */
  markHalfway(): void {
    this.#middleBytes = bytesInUse();
  }

  /** Returns the heap growth since the midpoint in bytes, and records a failure if it exceeds the limit. */
  measure(faults: FuzzFailures): number {
    const grownBytes = bytesInUse() - this.#middleBytes;
    if (grownBytes > maxHeapGrowthBytes)
      faults.add(`the heap grew by ${grownBytes} bytes in the second half`);
    return grownBytes;
  }
}

/** The number of values reachable from an object, grouped by the class that retains them. */
type RetainedValuesByClass = ReadonlyMap<string, number>;

/**
 * Estimates memory use by counting the values reachable from `root`, including those in private fields.
 * Strings and binary data add one to the count per 64 characters or bytes. Objects in `except` and values
 * held only by closures are not counted.
 */
export function countRetainedValues(root: object, except: readonly object[]): RetainedValuesByClass {
  const fields = new PrivateFields();
  const counts = new Map<string, number>();
  const seen = new Set<unknown>(except);
  const todo: [value: unknown, owner: string][] = [[root, root.constructor.name]];
  for (let next = todo.pop(); next !== undefined; next = todo.pop()) {
    const [value, owner] = next;
    if (isObject(value) && seen.has(value)) continue;
    counts.set(owner, (counts.get(owner) ?? 0) + weightOf(value));
    if (!isObject(value) || ArrayBuffer.isView(value)) continue;
    seen.add(value);
    if (value instanceof Map) for (const [key, item] of value) todo.push([key, owner], [item, owner]);
    else if (value instanceof Set || Array.isArray(value)) for (const item of value) todo.push([item, owner]);
    else {
      const isPlain = [Object.prototype, null].includes(Object.getPrototypeOf(value));
      for (const item of Object.values(value)) todo.push([item, isPlain ? owner : value.constructor.name]);
      if (!isPlain) for (const item of fields.of(value)) todo.push([item, value.constructor.name]);
    }
  }
  fields.close();
  return counts;
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}

function weightOf(value: unknown): number {
  return typeof value === 'string' || value instanceof Uint8Array ? 1 + Math.floor(value.length / 64) : 1;
}

const FoundSchema = v.object({ result: v.object({ objectId: v.string() }) });
const PropertiesSchema = v.object({
  privateProperties: v.optional(
    v.array(
      v.object({
        value: v.optional(v.object({ objectId: v.optional(v.string()), value: v.optional(v.unknown()) })),
      }),
    ),
    [],
  ),
});
/**
 * Name of the global variable used to exchange objects with Node's inspector, which reads their private
 * fields.
 */
const globalKey = 'quorateUnderInspection';

/**
 * Reads private fields through an inspector session on the current thread, because the language hides them
 * from other classes.
 */
class PrivateFields {
  readonly #session = new Session();

  constructor() {
    this.#session.connect();
  }

  of(instance: object): readonly unknown[] {
    const passed: { readonly instance: object; fields: readonly unknown[] } = { instance, fields: [] };
    Reflect.set(globalThis, globalKey, passed);
    const { result } = this.#post(FoundSchema, 'Runtime.evaluate', { expression: `${globalKey}.instance` });
    const { objectId } = result;
    const asked = { objectId, ownProperties: true };
    const { privateProperties } = this.#post(PropertiesSchema, 'Runtime.getProperties', asked);
    this.#post(v.unknown(), 'Runtime.callFunctionOn', {
      objectId,
      functionDeclaration: `function (...fields) { ${globalKey}.fields = fields; }`,
      arguments: privateProperties.map(({ value }) =>
        value?.objectId === undefined ? { value: value?.value } : { objectId: value.objectId },
      ),
    });
    Reflect.deleteProperty(globalThis, globalKey);
    return passed.fields;
  }

  close(): void {
    this.#session.disconnect();
  }

  /** Sends an inspector command. On the same thread, the response arrives before `post` returns. */
  #post<Schema extends v.GenericSchema>(
    schema: Schema,
    method: string,
    params: object,
  ): v.InferOutput<Schema> {
    let answer: unknown;
    this.#session.post(method, params, (error, answered) => {
      if (error !== null) throw error;
      answer = answered;
    });
    return v.parse(schema, answer);
  }
}
