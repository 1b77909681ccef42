import type { Command, Json } from '@quorate/protocols/commands';

/**
 * One line of a Jepsen-style operation history, as returned by `window.quorate.history()`. Each operation has
 * an `invoke` line and a completion line with the same `process` and `op` number. The line types are:
 * - `invoke`: `value` is the value to write, or `[from, to]` for a compare-and-set.
 * - `ok`: `value` is the result of a `get` or `list`.
 * - `fail`: the operation was executed, but its condition did not hold.
 * - `info`: the outcome is unknown.
 */
export type HistoryLine = {
  readonly op: number;
  readonly process: string;
  readonly type: 'invoke' | 'ok' | 'fail' | 'info';
  readonly f: Command['op'];
  readonly key: string;
  readonly value: Json;
  readonly ifVersion?: number;
  readonly timeMs: number;
};

/** Thrown for a malformed operation history. The message names the operation. */
export class InvalidHistoryError extends Error {
  override readonly name = 'InvalidHistoryError';
}

/** An operation of a history, with the interval in which it can have taken effect. */
export type HistoryOperation = {
  readonly invoke: HistoryLine;
  /**
   * The history line that completes the operation. If it is null or has type `info`, the outcome is unknown:
   * the operation may take effect at any time after its invocation, or never.
   */
  readonly completion: HistoryLine | null;
  /** The position of the operation's invocation among all events of the history. */
  readonly from: number;
  readonly until: number;
};

export type HistoryOrdering = {
  /**
   * How the history's events are ordered:
   * - `time`: by timestamp, with equal times counting as concurrent. Use it for histories merged from several
   *   clients.
   * - `lines`: in the order of the lines. Use it for a history recorded in one place.
   */
  readonly order: 'time' | 'lines';
  /**
   * Maximum difference between the clocks of the clients that recorded the history. Each operation's interval
   * is widened by this much. Used only when events are ordered by time.
   */
  readonly clockErrorMs: number;
};

type PairedLines = {
  readonly invoke: HistoryLine;
  completion: HistoryLine | null;
  invokedAt: number;
  completedAt: number;
};

/**
 * Pairs each invocation in a history with its completion. Throws `InvalidHistoryError` for inconsistent
 * lines.
 *
 * A reopened browser tab may reuse the number of an unfinished operation. That operation's outcome then stays
 * unknown.
 */
export function pairInvocationsWithCompletions(
  lines: readonly HistoryLine[],
  ordering: HistoryOrdering,
): HistoryOperation[] {
  const all: PairedLines[] = [];
  const latest = new Map<string, PairedLines>();
  lines.forEach((line, at) => {
    const name = `${line.process}\n${line.op}`;
    if (line.type === 'invoke') {
      checkInvocation(line);
      const open: PairedLines = { invoke: line, completion: null, invokedAt: at, completedAt: -1 };
      latest.set(name, open);
      all.push(open);
      return;
    }
    const open = latest.get(name);
    if (open === undefined)
      throw new InvalidHistoryError(`${describeOperation(line)} completes but was never invoked`);
    if (open.completion !== null) throw new InvalidHistoryError(`${describeOperation(line)} completes twice`);
    checkCompletion(open.invoke, line);
    open.completion = line;
    open.completedAt = at;
  });
  return assignPositions(all, ordering);
}

/** Describes an operation and its process for error messages. */
export function describeOperation({ f, key, process, op }: HistoryLine): string {
  return `${f} ${key} (operation ${op} of ${process})`;
}

function assignPositions(
  all: readonly PairedLines[],
  { order, clockErrorMs }: HistoryOrdering,
): HistoryOperation[] {
  const known = all.filter(({ completion }) => completion !== null && completion.type !== 'info');
  if (order === 'lines') {
    return all.map(({ invoke, completion, invokedAt, completedAt }) => {
      const unknown = completion === null || completion.type === 'info';
      return { invoke, completion, from: invokedAt, until: unknown ? Number.POSITIVE_INFINITY : completedAt };
    });
  }
  const times = new Set<number>();
  for (const { invoke } of all) times.add(invoke.timeMs - clockErrorMs);
  for (const { completion } of known) if (completion !== null) times.add(completion.timeMs + clockErrorMs);
  // Each time gets two positions. Invocations precede completions at the same time, which makes those
  // operations concurrent.
  const positions = new Map([...times].sort((a, b) => a - b).map((time, rank) => [time, 2 * rank]));
  const positionOf = (time: number): number => positions.get(time) ?? 0;
  return all.map(({ invoke, completion }) => ({
    invoke,
    completion,
    from: positionOf(invoke.timeMs - clockErrorMs),
    until:
      completion === null || completion.type === 'info'
        ? Number.POSITIVE_INFINITY
        : positionOf(completion.timeMs + clockErrorMs) + 1,
  }));
}

function checkInvocation(line: HistoryLine): void {
  if (line.f === 'cas' && (!isJsonArray(line.value) || line.value.length !== 2)) {
    throw new InvalidHistoryError(`${describeOperation(line)}: a cas must be invoked with [from, to]`);
  }
}

function checkCompletion(invoke: HistoryLine, line: HistoryLine): void {
  if (line.f !== invoke.f || line.key !== invoke.key) {
    throw new InvalidHistoryError(
      `${describeOperation(line)} completes an operation that was invoked as ${describeOperation(invoke)}`,
    );
  }
  if (line.timeMs < invoke.timeMs)
    throw new InvalidHistoryError(`${describeOperation(line)} completes before it is invoked`);
  if (line.type === 'fail' && (line.f === 'get' || line.f === 'list')) {
    throw new InvalidHistoryError(`${describeOperation(line)}: a ${line.f} has no condition that could fail`);
  }
  if (line.type === 'ok' && line.f === 'list' && !(isJsonArray(line.value) && line.value.every(isText))) {
    throw new InvalidHistoryError(`${describeOperation(line)}: a list must return an array of paths`);
  }
}

export function isJsonArray(value: Json): value is readonly Json[] {
  return Array.isArray(value);
}

function isText(value: Json): value is string {
  return typeof value === 'string';
}
