import type { Json } from '../store/index.js';
import { encodeCanonical } from '../wire/index.js';
import type { OperationLine } from './history.js';
import { type HistoryOperation, isList } from './operations.js';

/**
 * The condition under which an operation can take effect. `cell` is the index of a path and `wanted` is a
 * value ID or version; see `StoreModel`.
 */
export type StepCondition =
  | { readonly kind: 'none' }
  | {
      readonly kind: 'value' | 'version';
      readonly cell: number;
      readonly wanted: number;
      readonly equal: boolean;
    }
  /** For each child of the listed path, the cells at or below it and whether the list result included it. */
  | {
      readonly kind: 'children';
      readonly children: readonly { readonly cells: readonly number[]; readonly shown: boolean }[];
    }
  | { readonly kind: 'never' };

export type StepEffect = { readonly kind: 'put' | 'delete'; readonly cell: number; readonly value: number };

/**
 * An operation as the linearizability search sees it. `effect` is null for a read-only step. An `optional`
 * step has an unknown outcome and may never take effect.
 */
export type ModelStep = {
  readonly operation: HistoryOperation;
  readonly optional: boolean;
  readonly condition: StepCondition;
  readonly effect: StepEffect | null;
};

/** The values and versions of all paths. States are interned, so equal states are the same object. */
export type ModelState = {
  readonly id: number;
  readonly values: readonly number[];
  readonly versions: readonly number[];
};

/** The value ID of an absent path. It is also the ID of `null`, which get and cas treat in the same way. */
const absentValueId = 0;

/**
 * A sequential model of the store for the paths of one partition. Versions are capped at the highest number
 * that any condition in the history distinguishes: 0 if none uses them, and 1 if only existence matters.
 */
export class StoreModel {
  readonly paths: readonly string[];
  readonly steps: readonly ModelStep[];
  readonly initial: ModelState;
  readonly #cellOf: ReadonlyMap<string, number>;
  readonly #versionCaps: number[];
  readonly #valueIds: Map<string, number>;
  readonly #values: Json[] = [null];
  readonly #states = new Map<string, ModelState>();

  constructor(operations: readonly HistoryOperation[]) {
    this.paths = [
      ...new Set(operations.filter((o) => o.invoke.f !== 'list').map((o) => o.invoke.key)),
    ].sort();
    this.#cellOf = new Map(this.paths.map((path, cell) => [path, cell]));
    this.#versionCaps = this.paths.map(() => 0);
    this.#valueIds = new Map([[keyOf(null), absentValueId]]);
    for (const operation of operations) this.#raiseCaps(operation);
    this.steps = dropUnobservableSteps(
      operations.map((operation) => this.#stepOf(operation)).filter((step) => step !== null),
    );
    const zeros = this.paths.map(() => 0);
    this.initial = this.#intern(zeros, zeros);
  }

  /** Returns whether `step` can take effect in `state`. */
  isEnabled({ condition }: ModelStep, { values, versions }: ModelState): boolean {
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
  apply({ effect }: ModelStep, state: ModelState): ModelState {
    if (effect === null) return state;
    const { cell, kind, value } = effect;
    const cap = this.#versionCaps[cell] ?? 0;
    const version = kind === 'delete' ? 0 : Math.min(cap, (state.versions[cell] ?? 0) + 1);
    if (state.values[cell] === value && state.versions[cell] === version) return state;
    return this.#intern(state.values.with(cell, value), state.versions.with(cell, version));
  }

  /** Describes, for error messages, what an operation `f` on `path` would observe in `state`. */
  describe(state: ModelState, f: OperationLine['f'], path: string): string {
    if (f === 'list') {
      const children = this.paths.map((at, cell) => (state.versions[cell] === 0 ? null : childOf(path, at)));
      return `[${[...new Set(children.filter((child) => child !== null))].join(', ')}]`;
    }
    const cell = this.#cellOf.get(path) ?? 0;
    const value = JSON.stringify(this.#values[state.values[cell] ?? absentValueId]);
    const cap = this.#versionCaps[cell] ?? 0;
    const version = state.versions[cell] ?? 0;
    if (cap === 0) return value;
    return `${value} at version ${version}${version === cap ? ' or later' : ''}`;
  }

  #intern(values: readonly number[], versions: readonly number[]): ModelState {
    const key = `${values.join()};${versions.join()}`;
    const known = this.#states.get(key);
    if (known !== undefined) return known;
    const state: ModelState = { id: this.#states.size, values, versions };
    this.#states.set(key, state);
    return state;
  }

  #valueId(value: Json): number {
    const key = keyOf(value);
    const known = this.#valueIds.get(key);
    if (known !== undefined) return known;
    const id = this.#values.push(value) - 1;
    this.#valueIds.set(key, id);
    return id;
  }

  #raiseCaps({ invoke }: HistoryOperation): void {
    if (invoke.f === 'list') {
      this.paths.forEach((path, cell) => {
        if (childOf(invoke.key, path) !== null) this.#raiseCap(cell, 1);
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
   * Converts an operation to a step. Returns null if it constrains nothing, such as a read without a response
   * or a rejected unconditional write.
   */
  #stepOf(operation: HistoryOperation): ModelStep | null {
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
      case 'sync':
        return null;
      case 'put':
      case 'delete': {
        const equal = type !== 'fail';
        if (invoke.ifVersion === undefined && !equal) return null;
        const wanted = invoke.ifVersion;
        const condition: StepCondition =
          wanted === undefined ? { kind: 'none' } : { kind: 'version', cell, wanted, equal };
        const value = invoke.f === 'put' ? this.#valueId(invoke.value) : absentValueId;
        return { operation, optional, condition, effect: equal ? { kind: invoke.f, cell, value } : null };
      }
      case 'cas': {
        const [from = null, to = null] = isList(invoke.value) ? invoke.value : [];
        const equal = type !== 'fail';
        const condition: StepCondition = { kind: 'value', cell, wanted: this.#valueId(from), equal };
        return {
          operation,
          optional,
          condition,
          effect: equal ? { kind: 'put', cell, value: this.#valueId(to) } : null,
        };
      }
    }
  }

  #listed(parent: string, found: Json): StepCondition {
    const shown = new Set(isList(found) ? found : []);
    const cellsBelow = new Map<string, number[]>();
    this.paths.forEach((path, cell) => {
      const child = childOf(parent, path);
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
export function childOf(parent: string, path: string): string | null {
  const prefix = parent === '/' ? '/' : `${parent}/`;
  if (!path.startsWith(prefix)) return null;
  const end = path.indexOf('/', prefix.length);
  return end === -1 ? path : path.slice(0, end);
}

/** Returns a canonical key for a value, independent of the order of its object keys. */
function keyOf(value: Json): string {
  let key = '';
  for (const byte of encodeCanonical(value)) key += String.fromCharCode(byte);
  return key;
}

/**
 * Removes writes of unknown outcome that no operation could have observed: no condition uses their path's
 * version, requires their value or requires a different value. Removing such a write from a valid order
 * leaves it valid.
 */
function dropUnobservableSteps(steps: readonly ModelStep[]): readonly ModelStep[] {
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
