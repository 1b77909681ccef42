import type { Json } from '@quorate/protocols/commands';
import { findDirectChildOnPath, type ModelOperation, StoreModel, type StoreModelState } from './model.js';
import type { HistoryLine } from './operations.js';
import {
  describeOperation,
  type HistoryOperation,
  type HistoryOrdering,
  pairInvocationsWithCompletions,
} from './operations.js';
import { findLinearization, type LinearizationSearchLimits } from './search.js';

/**
 * Default limit on the steps of the linearizability search, per key or group of related keys. It allows a few
 * seconds of work, about a thousand times what a typical history needs.
 */
export const defaultMaxSearchSteps = 2_000_000;

export type LinearizabilityOptions = Partial<HistoryOrdering & LinearizationSearchLimits>;

/**
 * The result of a linearizability check. For a violation, `key` is the affected key. `operations` then lists
 * the operation that cannot be ordered and those concurrent with it.
 */
export type LinearizabilityVerdict =
  | { readonly verdict: 'linearizable' }
  | {
      readonly verdict: 'violated';
      readonly key: string;
      readonly reason: string;
      readonly operations: readonly HistoryLine[];
    }
  | { readonly verdict: 'undecided'; readonly key: string; readonly reason: string };

/**
 * Checks whether a history of an initially empty key-value store is linearizable. Throws
 * `InvalidHistoryError` if the history's lines are inconsistent.
 *
 * Each path (key) is checked separately, because linearizability is a local property (Herlihy and Wing).
 * Paths that one `list` operation covers are checked together. A search gives up as `undecided` after
 * `maxSteps` steps or once `expired` returns true.
 */
export function checkLinearizability(
  lines: readonly HistoryLine[],
  options: LinearizabilityOptions = {},
): LinearizabilityVerdict {
  const {
    order = 'time',
    clockErrorMs = 0,
    maxSteps = defaultMaxSearchSteps,
    expired = () => false,
  } = options;
  let undecided: LinearizabilityVerdict | null = null;
  for (const operations of partition(pairInvocationsWithCompletions(lines, { order, clockErrorMs }))) {
    const model = new StoreModel(operations);
    const found = findLinearization(model, { maxSteps, expired });
    const key = operations.find(({ invoke }) => invoke.f === 'list')?.invoke.key ?? model.paths[0] ?? '/';
    if (found.kind === 'none') {
      const { stuck, concurrent, states } = found;
      const operations = [stuck, ...concurrent].flatMap(linesOf);
      return {
        verdict: 'violated',
        key: stuck.operation.invoke.key,
        reason: explain(model, stuck, states),
        operations,
      };
    }
    if (found.kind === 'undecided') {
      const bound = found.expired ? 'the time limit' : `the limit of ${maxSteps} steps`;
      const reason = `${bound} was reached with ${operations.length} operations; check fewer operations or raise the limit`;
      undecided ??= { verdict: 'undecided', key, reason };
    }
  }
  return undecided ?? { verdict: 'linearizable' };
}

function linesOf({ operation: { invoke, completion } }: ModelOperation): HistoryLine[] {
  return completion === null ? [invoke] : [invoke, completion];
}

function explain(
  model: StoreModel,
  { operation: { invoke, completion } }: ModelOperation,
  states: readonly StoreModelState[],
): string {
  const possible = states.map((state) => model.describe(state, invoke.f, invoke.key)).join(' or ');
  return `${describeOperation(invoke)} ${describeOutcome(invoke, completion)}, which no order of the operations explains: by then it held ${possible}`;
}

function describeOutcome(invoke: HistoryLine, completion: HistoryLine | null): string {
  const text = (value: Json): string => JSON.stringify(value);
  if (invoke.f === 'get' || invoke.f === 'list') return `found ${text(completion?.value ?? null)}`;
  const condition = invoke.ifVersion === undefined ? '' : ` at version ${invoke.ifVersion}`;
  const what = invoke.f === 'delete' ? '' : ` of ${text(invoke.value)}`;
  return completion?.type === 'fail'
    ? `${what}${condition} did not match`.trim()
    : `${what}${condition} took effect`.trim();
}

/** Groups operations by path. Paths covered by the same list operation form one group. */
function partition(operations: readonly HistoryOperation[]): HistoryOperation[][] {
  const paths = [...new Set(operations.map(({ invoke }) => invoke.key))];
  const leaders = new Map(paths.map((path) => [path, path]));
  const leaderOf = (path: string): string => {
    let at = path;
    for (let next = leaders.get(at); next !== undefined && next !== at; next = leaders.get(at)) at = next;
    return at;
  };
  const listed = new Set(
    operations.filter(({ invoke }) => invoke.f === 'list').map(({ invoke }) => invoke.key),
  );
  for (const parent of listed) {
    // A list operation gets its own key, because it reveals nothing about the value at its own path.
    leaders.set(listingOf(parent), listingOf(parent));
    for (const path of paths) {
      if (findDirectChildOnPath(parent, path) !== null)
        leaders.set(leaderOf(path), leaderOf(listingOf(parent)));
    }
  }
  const groups = new Map<string, HistoryOperation[]>();
  for (const operation of operations) {
    const { f, key } = operation.invoke;
    const leader = leaderOf(f === 'list' ? listingOf(key) : key);
    const group = groups.get(leader);
    if (group === undefined) groups.set(leader, [operation]);
    else group.push(operation);
  }
  return [...groups.values()];
}

function listingOf(path: string): string {
  return `${path}\nlisting`;
}
