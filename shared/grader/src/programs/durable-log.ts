import type { DiskContents, DiskOp } from '@quorate/protocols/core';

/** A change to a JSON value: a replacement, or changes to an object's or array's entries by position. */
type Patch =
  | { readonly value: unknown }
  | { readonly keep: number; readonly changed: [number, Patch][]; readonly added: [string, unknown][] };

/** The log is compacted once it is this many characters longer than four copies of the state. */
const slackLength = 64_000;

/** Stores a program's durable state as a log of patches, so that a write holds only what has changed. */
export class DurableLog {
  private state: unknown = null;
  private lastIndex = 0;
  private logLength = 0;

  constructor(log: DiskContents['log']) {
    for (const { index, value } of log) {
      this.state = applyPatch(this.state, JSON.parse(String(value)));
      this.lastIndex = index;
      this.logLength += String(value).length;
    }
  }

  /** Returns the state as JSON, or null if none has been saved. */
  read(): string | null {
    return this.state === null ? null : JSON.stringify(this.state);
  }

  /** Returns the operations that save a new state. They must be written atomically. */
  write(json: string): DiskOp[] {
    const state: unknown = JSON.parse(json);
    const compacts = this.logLength > 4 * json.length + slackLength;
    const patch = createPatch(compacts ? null : this.state, state);
    if (patch === null) return [];
    const value = JSON.stringify(patch);
    this.state = state;
    this.logLength = (compacts ? 0 : this.logLength) + value.length;
    const append = { kind: 'append', index: ++this.lastIndex, value } as const;
    return compacts ? [append, { kind: 'compactTo', index: this.lastIndex - 1 }] : [append];
  }
}

/** Returns null if the values are equal. The order of keys counts, because a program can observe it. */
function createPatch(before: unknown, after: unknown): Patch | null {
  if (!isContainer(before) || !isContainer(after) || Array.isArray(before) !== Array.isArray(after))
    return before === after ? null : { value: after };
  const [old, current] = [Object.entries(before), Object.entries(after)];
  const changed: [number, Patch][] = [];
  let keep = 0;
  for (const [key, value] of current) {
    if (old[keep]?.[0] !== key) break;
    const patch = createPatch(old[keep]?.[1], value);
    if (patch !== null) changed.push([keep, patch]);
    keep += 1;
  }
  if (changed.length === 0 && keep === old.length && keep === current.length) return null;
  return { keep, changed, added: current.slice(keep) };
}

function applyPatch(before: unknown, patch: Patch | undefined): unknown {
  if (patch === undefined) return before;
  if ('value' in patch) return patch.value;
  const changed = new Map(patch.changed);
  const entries = Object.entries(before ?? {})
    .slice(0, patch.keep)
    .map(([key, value], i): [string, unknown] => [key, applyPatch(value, changed.get(i))])
    .concat(patch.added);
  return Array.isArray(before) ? entries.map(([, value]) => value) : Object.fromEntries(entries);
}

function isContainer(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}
