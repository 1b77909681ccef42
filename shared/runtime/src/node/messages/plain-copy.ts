import { assert } from '@quorate/protocols/core';

/**
 * Deep-copies plain data (numbers, strings, booleans, null, `Uint8Array`, and arrays and objects of these).
 * Byte arrays are treated as immutable and shared. Throws `AssertionFailed` on any other value, which the
 * state, events and messages of a `Process` must not contain.
 */
export function deepCopyPlainData<T>(value: T): T {
  return copyAny(value) as T;
}

function copyAny(value: unknown): unknown {
  return isPrimitive(value) ? value : copy(value);
}

function copy(value: object): object {
  if (Array.isArray(value)) {
    const items: unknown[] = value.slice();
    for (let i = 0; i < items.length; i++) {
      const item = items[i];
      if (!isPrimitive(item)) items[i] = copy(item);
    }
    return items;
  }
  if (value instanceof Uint8Array) return value;
  const prototype: unknown = Object.getPrototypeOf(value);
  assert(prototype === Object.prototype || prototype === null, 'plain data holds no instances of classes');
  // Spreading and then replacing fields is several times faster than building the object field by field.
  const fields: { [key: string]: unknown } = { ...value };
  for (const key in fields) {
    const field = fields[key];
    if (!isPrimitive(field)) fields[key] = copy(field);
  }
  return fields;
}

function isPrimitive(value: unknown): value is string | number | boolean | null | undefined {
  const type = typeof value;
  assert(type !== 'function' && type !== 'symbol', 'plain data holds no functions or symbols');
  return type !== 'object' || value === null;
}
