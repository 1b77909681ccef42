import type { ModelOperation, StoreModel, StoreModelState } from './model.js';

export type LinearizationSearchLimits = {
  /**
   * Maximum number of search steps. Visiting a search state or trying an operation each counts as one step.
   */
  readonly maxSteps: number;
  /** A deadline check that the search calls periodically. Returning true aborts the search. */
  readonly expired: () => boolean;
};

export type LinearizationSearchResult =
  | { readonly kind: 'order' }
  /**
   * The result when no linearization exists. `stuck` is the first operation that could not be placed in any
   * order, and `states` are the store states in which it was tried.
   */
  | {
      readonly kind: 'none';
      readonly stuck: ModelOperation;
      readonly concurrent: readonly ModelOperation[];
      readonly states: readonly StoreModelState[];
    }
  | { readonly kind: 'undecided'; readonly steps: number; readonly expired: boolean };

/**
 * A search state, which represents a partial linearization:
 * - `at`: the index of the next operation to complete. All that complete earlier are linearized.
 * - `state`: the resulting state of the store.
 * - `done`: the operations that complete later but are already linearized.
 * - `used`: the operations of unknown outcome that have taken effect.
 */
type Configuration = {
  readonly at: number;
  readonly state: StoreModelState;
  readonly done: readonly number[];
  readonly used: readonly number[];
};

/**
 * For one value at one path, the indexes of the operations that read that value and of those that write it.
 */
type ValueUsers = {
  readonly readers: number[];
  readonly writers: number[];
  readonly optionalWriters: number[];
};
type Frame = { readonly configuration: Configuration; next: number; candidates: readonly Candidate[] | null };
/**
 * An operation that may be linearized next. `optional` is true if its outcome is unknown. `rank` is its index
 * in `#optional` in that case, and in `#completed` otherwise.
 */
type Candidate = { readonly step: ModelOperation; readonly rank: number; readonly optional: boolean };
type Pending = {
  readonly reads: readonly number[];
  readonly writes: readonly number[];
  readonly optionals: number;
};

const maxStatesShown = 5;
/** Number of steps between two calls of `expired`. */
const expiryInterval = 1_024;

/**
 * Searches for a linearization of a history: a sequential order of its operations that explains their
 * results.
 *
 * It is a backtracking search with memoisation that places each operation as late as possible (Lowe, "Testing
 * for linearizability", 2017). It adds five optimisations:
 * - A read is placed as soon as the state matches, because it changes nothing.
 * - A search state is skipped if it was already reached with a subset of its operations of unknown outcome.
 * - A value that some operation has yet to read is not overwritten, unless another write can restore it.
 * - An operation of unknown outcome is placed only directly before an operation that needs it.
 * - Of several interchangeable operations of unknown outcome, only the first is tried (symmetry reduction).
 */
export function findLinearization(
  model: StoreModel,
  limits: LinearizationSearchLimits,
): LinearizationSearchResult {
  return new Search(model, limits).run();
}

class Search {
  readonly #model: StoreModel;
  readonly #limits: LinearizationSearchLimits;
  /** The operations whose outcome is known, sorted by completion time. */
  readonly #completed: readonly ModelOperation[];
  readonly #optional: readonly ModelOperation[];
  readonly #symmetryClasses: readonly number[];
  readonly #pending: readonly Pending[];
  readonly #needs: ReadonlyMap<string, ValueUsers>;
  readonly #seen = new Map<string, (readonly number[])[]>();
  #steps = 0;
  #furthest = -1;
  #stuckStates: StoreModelState[] = [];

  constructor(model: StoreModel, limits: LinearizationSearchLimits) {
    this.#model = model;
    this.#limits = limits;
    const byPlace = (a: ModelOperation, b: ModelOperation): number => a.operation.from - b.operation.from;
    this.#completed = model.steps
      .filter(({ optional }) => !optional)
      .sort((a, b) => a.operation.until - b.operation.until || byPlace(a, b));
    this.#optional = model.steps.filter(({ optional }) => optional).sort(byPlace);
    this.#symmetryClasses = listSymmetryClasses(this.#optional, model.steps);
    this.#pending = listPendingOperations(this.#completed, this.#optional);
    this.#needs = needsOf(this.#completed, this.#optional);
  }

  run(): LinearizationSearchResult {
    const stack: Frame[] = [];
    const visit = (configuration: Configuration): boolean => {
      const settled = this.#settle(configuration);
      if (settled.at === this.#completed.length) return true;
      if (!this.#isSeen(settled)) {
        this.#noteStuck(settled);
        stack.push({ configuration: settled, next: 0, candidates: null });
      }
      return false;
    };
    if (visit({ at: 0, state: this.#model.initial, done: [], used: [] })) return { kind: 'order' };
    let lastExpiryCheck = 0;
    for (let frame = stack.at(-1); frame !== undefined; frame = stack.at(-1)) {
      if (this.#steps - lastExpiryCheck >= expiryInterval) {
        lastExpiryCheck = this.#steps;
        if (this.#limits.expired()) return { kind: 'undecided', steps: this.#steps, expired: true };
      }
      if (this.#steps > this.#limits.maxSteps)
        return { kind: 'undecided', steps: this.#steps, expired: false };
      const next = this.#advance(frame);
      if (next === null) stack.pop();
      else if (visit(next)) return { kind: 'order' };
    }
    return this.#violation();
  }

  /**
   * Advances the search as far as it can without making a choice. It linearizes every pending read that
   * matches the current state, and moves past operations that are already linearized.
   */
  #settle({ at: from, state, done: before, used }: Configuration): Configuration {
    let at = from;
    let done = before;
    for (; at < this.#completed.length; at++) {
      this.#steps += 1;
      for (const rank of this.#pending[at]?.reads ?? []) {
        const step = this.#completed[rank];
        if (step !== undefined && !done.includes(rank) && this.#model.isEnabled(step, state))
          done = insertSorted(done, rank);
      }
      // `done` is sorted and contains no operation that completed earlier.
      if (done[0] !== at) break;
      done = done.slice(1);
    }
    return { at, state, done, used };
  }

  /**
   * Returns the next untried search state that follows from the one in this stack frame, or null when all
   * have been tried.
   */
  #advance(frame: Frame): Configuration | null {
    const { configuration } = frame;
    // Usually the operation that completes next can take effect next, so try it before computing the other
    // candidates.
    if (frame.next === 0) {
      frame.next = 1;
      const step = this.#completed[configuration.at];
      if (step !== undefined && step.effect !== null) {
        const next = this.#try(configuration, { step, rank: configuration.at, optional: false });
        if (next !== null) return next;
      }
    }
    frame.candidates ??= this.#candidates(configuration);
    while (frame.next <= frame.candidates.length) {
      const candidate = frame.candidates[frame.next - 1];
      frame.next += 1;
      const next = candidate === undefined ? null : this.#try(configuration, candidate);
      if (next !== null) return next;
    }
    return null;
  }

  /**
   * Returns the search state after the candidate operation takes effect, or null if it cannot take effect or
   * would lead to a dead end.
   */
  #try(from: Configuration, { step, rank, optional }: Candidate): Configuration | null {
    this.#steps += 1;
    const { at, state } = from;
    if (!this.#model.isEnabled(step, state)) return null;
    const after = this.#model.apply(step, state);
    if (optional && after === state) return null;
    const done = optional ? from.done : insertSorted(from.done, rank);
    const used = optional ? insertSorted(from.used, rank) : from.used;
    const next = { at, state: after, done, used };
    return step.effect !== null && this.#losesValue(state, next, step.effect.cell) ? null : next;
  }

  /**
   * Returns whether the last write leads to a dead end: it overwrote a value that some operation still has to
   * read, and no remaining write can restore that value.
   */
  #losesValue(before: StoreModelState, { at, state, done, used }: Configuration, cell: number): boolean {
    const value = before.values[cell] ?? 0;
    if (state.values[cell] === value) return false;
    const need = this.#needs.get(`${cell} ${value}`);
    if (need === undefined) return false;
    const isOpen = (rank: number): boolean => rank >= at && !done.includes(rank);
    return (
      need.readers.findLast(isOpen) !== undefined &&
      need.writers.findLast(isOpen) === undefined &&
      need.optionalWriters.every((rank) => used.includes(rank))
    );
  }

  /**
   * Returns the operations that may be linearized next, most promising first. An operation is preferred if it
   * enables the next operation that completes, and then if its outcome is known.
   */
  #candidates({ at, state, done, used }: Configuration): Candidate[] {
    const pending = this.#pending[at];
    const next = this.#completed[at];
    if (pending === undefined || next === undefined) return [];
    const open = (rank: number): boolean => !done.includes(rank);
    const writes = pending.writes.filter(open).flatMap((rank) => this.#candidate(rank, false));
    const optionals: Candidate[] = [];
    const classes = new Set<number>();
    for (const [rank, symmetryClass] of this.#symmetryClasses.slice(0, pending.optionals).entries()) {
      if (classes.has(symmetryClass) || used.includes(rank)) continue;
      classes.add(symmetryClass);
      optionals.push(...this.#candidate(rank, true));
    }
    const reads = pending.reads.filter(open).flatMap((rank) => this.#candidate(rank, false));
    const blocked = new BlockedConditions(this.#model, state, [...reads, ...writes, ...optionals]);
    this.#steps += reads.length + writes.length + optionals.length;
    const candidates = [
      ...writes.filter(({ rank }) => rank !== at),
      ...optionals.filter(({ step }) => blocked.areUnblockedBy(step)),
    ];
    const fits = ({ step }: Candidate): boolean =>
      this.#model.isEnabled(next, this.#model.apply(step, state));
    return [...candidates.filter(fits), ...candidates.filter((candidate) => !fits(candidate))];
  }

  #candidate(rank: number, optional: boolean): Candidate[] {
    const step = optional ? this.#optional[rank] : this.#completed[rank];
    return step === undefined ? [] : [{ step, rank, optional }];
  }

  /**
   * Returns whether this search state is redundant, and otherwise records it as visited. It is redundant if
   * the search has already reached the same point using a subset of its operations of unknown outcome.
   */
  #isSeen({ at, state, done, used }: Configuration): boolean {
    const key = `${at} ${state.id} ${done.join()}`;
    const seen = this.#seen.get(key);
    if (seen === undefined) {
      this.#seen.set(key, [used]);
      return false;
    }
    this.#steps += seen.length;
    if (seen.some((other) => isSubset(other, used))) return true;
    seen.push(used);
    return false;
  }

  #noteStuck({ at, state }: Configuration): void {
    if (at < this.#furthest) return;
    if (at > this.#furthest) this.#stuckStates = [];
    this.#furthest = at;
    if (this.#stuckStates.length < maxStatesShown && !this.#stuckStates.includes(state))
      this.#stuckStates.push(state);
  }

  #violation(): LinearizationSearchResult {
    const stuck = this.#completed[this.#furthest];
    if (stuck === undefined) throw new RangeError('A failed search must have a stuck operation.');
    const { from, until } = stuck.operation;
    const concurrent = this.#model.steps.filter(
      (step) => step !== stuck && step.operation.from < until && step.operation.until > from,
    );
    return { kind: 'none', stuck, concurrent, states: this.#stuckStates };
  }
}

/** Returns, for each completed operation, the operations that are in progress at the moment it completes. */
function listPendingOperations(
  completed: readonly ModelOperation[],
  optional: readonly ModelOperation[],
): Pending[] {
  const byInvocation = completed
    .map((_, rank) => rank)
    .sort((a, b) => placeOf(completed, a) - placeOf(completed, b));
  const open = new Set<number>();
  let invoked = 0;
  let optionals = 0;
  return completed.map(({ operation: { until } }, rank) => {
    for (; invoked < byInvocation.length; invoked++) {
      const next = byInvocation[invoked];
      if (next === undefined || placeOf(completed, next) >= until) break;
      open.add(next);
    }
    while ((optional[optionals]?.operation.from ?? until) < until) optionals += 1;
    const ranks = [...open];
    open.delete(rank);
    const writes = ranks.filter((other) => completed[other]?.effect !== null);
    return { reads: ranks.filter((other) => completed[other]?.effect === null), writes, optionals };
  });
}

/**
 * Returns a number for each operation of unknown outcome, which is equal for interchangeable operations. Such
 * operations have the same condition, and their effects differ at most in values that no condition mentions.
 * They have no completion time, so any one that has been invoked can replace another in a linearization.
 */
function listSymmetryClasses(optional: readonly ModelOperation[], all: readonly ModelOperation[]): number[] {
  const mentioned = new Set<string>();
  for (const { condition } of all)
    if (condition.kind === 'value') mentioned.add(`${condition.cell} ${condition.wanted}`);
  const classes = new Map<string, number>();
  return optional.map(({ condition, effect }) => {
    const isMentioned = effect !== null && mentioned.has(`${effect.cell} ${effect.value}`);
    const key = JSON.stringify([condition, isMentioned ? effect : { ...effect, value: null }]);
    const symmetryClass = classes.get(key) ?? classes.size;
    classes.set(key, symmetryClass);
    return symmetryClass;
  });
}

function needsOf(
  completed: readonly ModelOperation[],
  optional: readonly ModelOperation[],
): ReadonlyMap<string, ValueUsers> {
  const needs = new Map<string, ValueUsers>();
  const needOf = (cell: number, value: number): ValueUsers => {
    const key = `${cell} ${value}`;
    const need = needs.get(key) ?? { readers: [], writers: [], optionalWriters: [] };
    needs.set(key, need);
    return need;
  };
  completed.forEach(({ condition, effect }, rank) => {
    if (condition.kind === 'value' && condition.equal)
      needOf(condition.cell, condition.wanted).readers.push(rank);
    if (effect !== null) needOf(effect.cell, effect.value).writers.push(rank);
  });
  optional.forEach(({ effect }, rank) => {
    if (effect !== null) needOf(effect.cell, effect.value).optionalWriters.push(rank);
  });
  return needs;
}

/** The conditions of the candidate operations that cannot take effect in the current state. */
class BlockedConditions {
  readonly #model: StoreModel;
  readonly #state: StoreModelState;
  readonly #values = new Set<string>();
  readonly #others: ModelOperation[] = [];

  constructor(model: StoreModel, state: StoreModelState, candidates: readonly Candidate[]) {
    this.#model = model;
    this.#state = state;
    for (const { step } of candidates) {
      const { condition } = step;
      if (condition.kind === 'none' || condition.kind === 'never' || model.isEnabled(step, state)) continue;
      if (condition.kind === 'value' && condition.equal)
        this.#values.add(`${condition.cell} ${condition.wanted}`);
      else this.#others.push(step);
    }
  }

  /**
   * Returns whether applying `step` now could enable an operation that cannot take effect yet. Any change of
   * a version number counts. If not, the search can postpone `step`.
   */
  areUnblockedBy(step: ModelOperation): boolean {
    const { effect } = step;
    if (effect === null || !this.#model.isEnabled(step, this.#state)) return false;
    const after = this.#model.apply(step, this.#state);
    if (after.versions[effect.cell] !== this.#state.versions[effect.cell]) return true;
    if (this.#values.has(`${effect.cell} ${effect.value}`)) return true;
    return this.#others.some((other) => this.#model.isEnabled(other, after));
  }
}

function placeOf(steps: readonly ModelOperation[], rank: number): number {
  return steps[rank]?.operation.from ?? 0;
}

/** Returns a copy of the sorted `numbers` with `added` inserted in order. */
function insertSorted(numbers: readonly number[], added: number): readonly number[] {
  const at = numbers.findIndex((number) => number > added);
  return at === -1 ? [...numbers, added] : numbers.toSpliced(at, 0, added);
}

/** Returns whether the sorted list `some` is a subset of the sorted list `all`. */
function isSubset(some: readonly number[], all: readonly number[]): boolean {
  if (some.length > all.length) return false;
  let at = 0;
  for (const number of some) {
    while (at < all.length && (all[at] ?? number) < number) at += 1;
    if (all[at] !== number) return false;
    at += 1;
  }
  return true;
}
