import type { Json } from '@quorate/protocols/commands';
import { encodeCanonical } from '@quorate/protocols/encoding';
import type { HistoryLine } from './operations.js';
import { type HistoryOperation, isJsonArray } from './operations.js';

/**
 * The condition that the store must meet for an operation to take effect, such as a path having a certain
 * value or version. `cell` is the path's index in `StoreModel`, and `wanted` is the required value ID or
 * version.
 */
export type OperationPrecondition =
  | { readonly kind: 'none' }
  | {
      readonly kind: 'value' | 'version';
      readonly cell: number;
      readonly wanted: number;
      readonly equal: boolean;
    }
  /**
   * The condition that the store matches a `list` result. Each child path must exist exactly if the result
   * included it. A child exists if any path at or below it does.
   */
  | {
      readonly kind: 'children';
      readonly children: readonly { readonly cells: readonly number[]; readonly shown: boolean }[];
    }
  | { readonly kind: 'never' };

export type OperationEffect = {
  readonly kind: 'put' | 'delete';
  readonly cell: number;
  readonly value: number;
};

/**
 * An operation in the form that the linearizability search uses. `effect` is null if it changes nothing.
 * `optional` is true if its outcome is unknown, so that it may never have taken effect.
 */
export type ModelOperation = {
  readonly operation: HistoryOperation;
  readonly optional: boolean;
  readonly condition: OperationPrecondition;
  readonly effect: OperationEffect | null;
};

/** The values and versions of all paths. States are interned, so equal states are the same object. */
export type StoreModelState = {
  readonly id: number;
  readonly values: readonly number[];
  readonly versions: readonly number[];
};

/**
 * The value ID that stands for a path with no value. A stored `null` has the same ID, because `get` and
 * compare-and-set cannot distinguish the two.
 */
const absentValueId = 0;

/**
 * A sequential model of the key-value store, against which a history is checked for linearizability. It
 * covers one group of related paths. Version numbers are capped where the history cannot distinguish them,
 * which keeps the number of states small.
 */
export class StoreModel {
  readonly paths: readonly string[];
  readonly steps: readonly ModelOperation[];
  readonly initial: StoreModelState;
  readonly #cellOf: ReadonlyMap<string, number>;
  readonly #versionCaps: number[];
  readonly #valueIds: Map<string, number>;
  readonly #values: Json[] = [null];
  readonly #states = new Map<string, StoreModelState>();

  constructor(operations: readonly HistoryOperation[]) {
    this.paths = [
      ...new Set(operations.filter((o) => o.invoke.f !== 'list').map((o) => o.invoke.key)),
    ].sort();
    this.#cellOf = new Map(this.paths.map((path, cell) => [path, cell]));
    this.#versionCaps = this.paths.map(() => 0);
    this.#valueIds = new Map([[toCanonicalKey(null), absentValueId]]);
    for (const operation of operations) this.#raiseCaps(operation);
    this.steps = dropUnobservableSteps(
      operations.map((operation) => this.#stepOf(operation)).filter((step) => step !== null),
    );
    const zeros = this.paths.map(() => 0);
    this.initial = this.#intern(zeros, zeros);
  }

  /** Returns whether `step` can take effect in `state`. */
  isEnabled({ condition }: ModelOperation, { values, versions }: StoreModelState): boolean {
    switch (condition.kind) {
      case 'none':
        return true;
      case 'value':
        return (values[condition.cell] === condition.wanted) === condition.equal;
      case 'version':
        return (versions[condition.cell] === condition.wanted) === condition.equal;
      case 'children':
        return condition.children.every(
          ({ cells, shown }) => cells.some((cell) => versions[cell] !== 0) === shown,
        );
      case 'never':
        return false;
    }
  }

  /** Returns the state after `step` takes effect in `state`. */
  apply({ effect }: ModelOperation, state: StoreModelState): StoreModelState {
    if (effect === null) return state;
    const { cell, kind, value } = effect;
    const cap = this.#versionCaps[cell] ?? 0;
    const version = kind === 'delete' ? 0 : Math.min(cap, (state.versions[cell] ?? 0) + 1);
    if (state.values[cell] === value && state.versions[cell] === version) return state;
    return this.#intern(state.values.with(cell, value), state.versions.with(cell, version));
  }

  /**
   * Describes, for error messages, what an operation of type `f` (such as `get`) would observe at `path` in
   * `state`.
   */
  describe(state: StoreModelState, f: HistoryLine['f'], path: string): string {
    if (f === 'list') {
      const children = this.paths.map((at, cell) =>
        state.versions[cell] === 0 ? null : findDirectChildOnPath(path, at),
      );
      return `[${[...new Set(children.filter((child) => child !== null))].join(', ')}]`;
    }
    const cell = this.#cellOf.get(path) ?? 0;
    const value = JSON.stringify(this.#values[state.values[cell] ?? absentValueId]);
    const cap = this.#versionCaps[cell] ?? 0;
    const version = state.versions[cell] ?? 0;
    if (cap === 0) return value;
    return `${value} at version ${version}${version === cap ? ' or later' : ''}`;
  }

  #intern(values: readonly number[], versions: readonly number[]): StoreModelState {
    const key = `${values.join()};${versions.join()}`;
    const known = this.#states.get(key);
    if (known !== undefined) return known;
    const state: StoreModelState = { id: this.#states.size, values, versions };
    this.#states.set(key, state);
    return state;
  }

  #valueId(value: Json): number {
    const key = toCanonicalKey(value);
    const known = this.#valueIds.get(key);
    if (known !== undefined) return known;
    const id = this.#values.push(value) - 1;
    this.#valueIds.set(key, id);
    return id;
  }

  #raiseCaps({ invoke }: HistoryOperation): void {
    if (invoke.f === 'list') {
      this.paths.forEach((path, cell) => {
        if (findDirectChildOnPath(invoke.key, path) !== null) this.#raiseCap(cell, 1);
      });
      return;
    }
    const cell = this.#cellOf.get(invoke.key);
    if (cell !== undefined && invoke.ifVersion !== undefined) this.#raiseCap(cell, invoke.ifVersion + 1);
  }

  #raiseCap(cell: number, cap: number): void {
    this.#versionCaps[cell] = Math.max(this.#versionCaps[cell] ?? 0, cap);
  }

  /**
   * Converts an operation of the history to the form that the search uses. Returns null if it cannot affect
   * the verdict, such as a read that got no response.
   */
  #stepOf(operation: HistoryOperation): ModelOperation | null {
    const { invoke, completion } = operation;
    const type = completion?.type ?? 'info';
    const optional = type === 'info';
    const cell = this.#cellOf.get(invoke.key) ?? 0;
    switch (invoke.f) {
      case 'get': {
        if (type !== 'ok' || completion === null) return null;
        const wanted = this.#valueId(completion.value);
        return { operation, optional, condition: { kind: 'value', cell, wanted, equal: true }, effect: null };
      }
      case 'list': {
        if (type !== 'ok' || completion === null) return null;
        return { operation, optional, condition: this.#listed(invoke.key, completion.value), effect: null };
      }
      case 'put':
      case 'delete': {
        const equal = type !== 'fail';
        if (invoke.ifVersion === undefined && !equal) return null;
        const wanted = invoke.ifVersion;
        const condition: OperationPrecondition =
          wanted === undefined ? { kind: 'none' } : { kind: 'version', cell, wanted, equal };
        const value = invoke.f === 'put' ? this.#valueId(invoke.value) : absentValueId;
        return { operation, optional, condition, effect: equal ? { kind: invoke.f, cell, value } : null };
      }
      case 'cas': {
        const [from = null, to = null] = isJsonArray(invoke.value) ? invoke.value : [];
        const equal = type !== 'fail';
        const condition: OperationPrecondition = { kind: 'value', cell, wanted: this.#valueId(from), equal };
        return {
          operation,
          optional,
          condition,
          effect: equal ? { kind: 'put', cell, value: this.#valueId(to) } : null,
        };
      }
    }
  }

  #listed(parent: string, found: Json): OperationPrecondition {
    const shown = new Set(isJsonArray(found) ? found : []);
    const cellsBelow = new Map<string, number[]>();
    this.paths.forEach((path, cell) => {
      const child = findDirectChildOnPath(parent, path);
      if (child === null) return;
      const cells = cellsBelow.get(child);
      if (cells === undefined) cellsBelow.set(child, [cell]);
      else cells.push(cell);
    });
    for (const path of shown) if (typeof path !== 'string' || !cellsBelow.has(path)) return { kind: 'never' };
    return {
      kind: 'children',
      children: [...cellsBelow].map(([child, cells]) => ({ cells, shown: shown.has(child) })),
    };
  }
}

/**
 * Returns the direct child of `parent` that equals or contains `path`, or null if `path` is not below
 * `parent`.
 */
export function findDirectChildOnPath(parent: string, path: string): string | null {
  const prefix = parent === '/' ? '/' : `${parent}/`;
  if (!path.startsWith(prefix)) return null;
  const end = path.indexOf('/', prefix.length);
  return end === -1 ? path : path.slice(0, end);
}

/** Returns a canonical key for a value, independent of the order of its object keys. */
function toCanonicalKey(value: Json): string {
  let key = '';
  for (const byte of encodeCanonical(value)) key += String.fromCharCode(byte);
  return key;
}

/**
 * Shrinks the search by removing writes of unknown outcome that no other operation could have observed. This
 * does not change the verdict.
 */
function dropUnobservableSteps(steps: readonly ModelOperation[]): readonly ModelOperation[] {
  const wanted = new Set<string>();
  const sensitive = new Set<number>();
  for (const { condition } of steps) {
    if (condition.kind === 'value' && condition.equal) wanted.add(`${condition.cell} ${condition.wanted}`);
    else if (condition.kind === 'value' || condition.kind === 'version') sensitive.add(condition.cell);
    else if (condition.kind === 'children')
      for (const { cells } of condition.children) for (const c of cells) sensitive.add(c);
  }
  return steps.filter(
    ({ optional, effect }) =>
      !optional ||
      effect === null ||
      sensitive.has(effect.cell) ||
      wanted.has(`${effect.cell} ${effect.value}`),
  );
}
