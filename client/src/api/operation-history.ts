import type { Command, CommandResult, Json, OperationHistoryEvent } from './types.js';

/**
 * Maximum number of operations that a tab keeps in one run's history. The oldest is evicted first, with both
 * its invocation and its completion.
 */
const defaultMaxOperations = 50_000;

/**
 * Records this tab's operations in one run, in the format that an external linearizability checker reads.
 * Each run has its own store and so its own history. Times are local ms since the Unix epoch.
 */
export class OperationHistory {
  readonly run: string;
  readonly #process: string;
  readonly #wallMs: () => number;
  readonly #maxOperations: number;
  #lines: OperationHistoryEvent[] = [];
  #nextOp = 1;
  /** The number of the last operation that was evicted from the history. All earlier ones are evicted too. */
  #lastEvictedOp = 0;

  /** `wallMs` returns fractional ms since the Unix epoch, on a clock shared by all tabs of a machine. */
  constructor(process: string, run: string, wallMs: () => number, maxOperations = defaultMaxOperations) {
    this.#process = process;
    this.run = run;
    this.#wallMs = wallMs;
    this.#maxOperations = maxOperations;
  }

  lines(): readonly OperationHistoryEvent[] {
    return [...this.#lines];
  }

  /**
   * Records an invocation and returns a function to call once with its outcome. A command that was definitely
   * not executed (`not-taken`) is removed from the history.
   */
  invoke(command: Command): (outcome: CommandResult | 'unknown' | 'not-taken') => void {
    const op = this.#nextOp++;
    const written = writtenValue(command);
    this.#add(op, command, 'invoke', written);
    return (outcome) => {
      if (outcome === 'not-taken' || isPartialList(outcome)) this.#remove(op);
      else if (outcome === 'unknown') this.#add(op, command, 'info', written);
      // A full store rejects the command regardless of its condition, so the checker learns nothing from it.
      else if (!outcome.ok)
        this.#add(
          op,
          command,
          ['full', 'quota-exceeded'].includes(outcome.reason) ? 'info' : 'fail',
          written,
        );
      else this.#add(op, command, 'ok', foundValue(outcome) ?? written);
    };
  }

  #remove(op: number): void {
    const at = this.#lines.findLastIndex((line) => line.op === op);
    if (at >= 0) this.#lines.splice(at, 1);
  }

  #add(op: number, command: Command, type: OperationHistoryEvent['type'], value: Json): void {
    // A checker cannot use a completion whose invocation has been evicted.
    if (op <= this.#lastEvictedOp) return;
    const ifVersion = 'ifVersion' in command ? command.ifVersion : undefined;
    this.#lines.push({
      op,
      process: this.#process,
      type,
      f: command.op,
      key: command.path,
      value,
      ...(ifVersion === undefined ? {} : { ifVersion }),
      timeMs: this.#wallMs(),
    });
    // Evict in large batches; evicting once per operation would take quadratic time.
    if (this.#nextOp - this.#lastEvictedOp <= 1.25 * this.#maxOperations) return;
    this.#lastEvictedOp = this.#nextOp - this.#maxOperations;
    this.#lines = this.#lines.filter((line) => line.op > this.#lastEvictedOp);
  }
}

/** Returns whether the outcome is only a part of a list, which the checker cannot use. */
function isPartialList(outcome: CommandResult | 'unknown'): boolean {
  return outcome !== 'unknown' && 'hasMore' in outcome;
}

function writtenValue(command: Command): Json {
  if (command.op === 'put') return command.value;
  if (command.op === 'cas') return [command.from, command.to];
  return null;
}

/** Returns the result of a `get` or `list`, or undefined for a write. */
function foundValue(result: CommandResult): Json | undefined {
  if (!result.ok) return undefined;
  if (result.op === 'get') return result.value;
  if (result.op === 'list') return result.paths;
  return undefined;
}
