import { WeakCache } from '@quorate/protocols/core';

/** A shallow copy of one object: its items, or its keys alternating with their values. */
type ShallowCopy = { readonly object: object; readonly contents: readonly unknown[] };

/** The latest copy of each object. Checkpoints share it for as long as the object does not change. */
const latestCopies = new WeakMap<object, ShallowCopy>();
const checkedPrototypes = new WeakSet<object>([Object.prototype]);

/**
 * The saved state of every object that is reachable from a root through fields, arrays, maps and sets.
 *
 * `restore` writes the saved contents back into the same objects. Pending callbacks, such as timers and disk
 * writes, therefore stay valid, and no class needs code of its own to be saved. In return, simulated code
 * must follow three rules:
 *
 * 1. Use `private` fields instead of `#private` ones, and no `WeakMap` other than a `WeakCache`. Taking a
 *    checkpoint throws otherwise.
 * 2. Keep whatever changes between events in a field. A variable or object that only a closure refers to is
 *    not saved. This is also how listeners stay outside a checkpoint.
 * 3. Do not modify a `Uint8Array` after it has been filled.
 */
export class Checkpoint {
  private readonly copies: ShallowCopy[] = [];

  /** Takes a checkpoint. Throws a `TypeError` if it finds an object whose state it cannot read. */
  constructor(root: object) {
    const reachable = new Set([root]);
    // Iterating over a set also visits the items that are added meanwhile.
    for (const object of reachable) {
      const copy = copyOf(object);
      this.copies.push(copy);
      for (const value of copy.contents) if (needsSaving(value)) reachable.add(value);
    }
  }

  /** Returns every object to its saved state. Checkpoints can be restored repeatedly and in any order. */
  restore(): void {
    for (const copy of this.copies) {
      if (isUnchanged(copy)) continue;
      writeContents(copy);
      latestCopies.set(copy.object, copy);
    }
  }
}

function needsSaving(value: unknown): value is object {
  return (
    typeof value === 'object' &&
    value !== null &&
    !(value instanceof Uint8Array || value instanceof WeakCache)
  );
}

function copyOf(object: object): ShallowCopy {
  const latest = latestCopies.get(object);
  if (latest === undefined) assertReadable(object);
  else if (isUnchanged(latest)) return latest;
  // Slicing drops the array's spare capacity.
  const copy = { object, contents: readContents(object).slice() };
  latestCopies.set(object, copy);
  return copy;
}

function readContents(object: object): readonly unknown[] {
  if (Array.isArray(object)) return object;
  if (object instanceof Set) return [...object];
  const contents: unknown[] = [];
  if (object instanceof Map) for (const [key, value] of object) contents.push(key, value);
  else for (const key of Object.keys(object)) contents.push(key, Reflect.get(object, key));
  return contents;
}

function writeContents({ object, contents }: ShallowCopy): void {
  if (Array.isArray(object)) {
    object.length = 0;
    for (const item of contents) object.push(item);
  } else if (object instanceof Set) {
    object.clear();
    for (const item of contents) object.add(item);
  } else if (object instanceof Map) {
    object.clear();
    for (let i = 0; i < contents.length; i += 2) object.set(contents[i], contents[i + 1]);
  } else writeFields(object, contents);
}

function writeFields(object: object, contents: readonly unknown[]): void {
  // The order of keys is observable, so all keys from the first misplaced one onwards are added again.
  const keys = Object.keys(object);
  const misplaced = keys.findIndex((key, i) => key !== contents[2 * i]);
  if (misplaced !== -1) for (const key of keys.slice(misplaced)) Reflect.deleteProperty(object, key);
  for (let i = 0; i < contents.length; i += 2) {
    const field = { value: contents[i + 1], writable: true, enumerable: true, configurable: true };
    Object.defineProperty(object, String(contents[i]), field);
  }
}

function isUnchanged({ object, contents }: ShallowCopy): boolean {
  if (Array.isArray(object) || object instanceof Set || object instanceof Map)
    return isSameList(readContents(object), contents);
  // Most objects are unchanged records, so compare them in place.
  const fields = object as { readonly [key: string]: unknown };
  let at = 0;
  for (const key in fields) {
    if (key !== contents[at] || !Object.is(fields[key], contents[at + 1])) return false;
    at += 2;
  }
  return at === contents.length;
}

function isSameList(a: readonly unknown[], b: readonly unknown[]): boolean {
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) if (!Object.is(a[i], b[i])) return false;
  return true;
}

/** Throws a `TypeError` if the object has state that `readContents` would miss. */
function assertReadable(object: object): void {
  const prototype: object | null = Object.getPrototypeOf(object);
  if (prototype === null || checkedPrototypes.has(prototype)) return;
  const { name } = prototype.constructor;
  if (!/^\[object (Object|Array|Map|Set|Error)\]$/.test(Object.prototype.toString.call(object)))
    throw new TypeError(`a checkpoint cannot save a ${name}: use plain data, a Map or a Set`);
  if (/this\.#/.test(String(prototype.constructor)))
    throw new TypeError(`a checkpoint cannot save the #private fields of ${name}: declare them as private`);
  assertReadable(prototype);
  checkedPrototypes.add(prototype);
}
