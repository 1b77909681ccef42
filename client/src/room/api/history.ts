import type { PlainCommand } from '@quorate/shared/store';
import type { Command, CommandResult, HistoryLine, Json } from '../../api/types.js';

/**
 * Maximum number of operations of one run that a tab remembers. The oldest are evicted first, both lines at
 * once.
 */
const operationsMax = 50_000;

/**
 * Records this tab's operations in one run, in the format that an external linearizability checker reads.
 * Each run has its own store and so its own history. Times are local ms since the Unix epoch.
 */
export class History {
  readonly run: string;
  readonly #process: string;
  readonly #wallMs: () => number;
  readonly #operationsMax: number;
  #lines: HistoryLine[] = [];
  #nextOp = 1;
  /** The lines of all operations up to this number have been evicted. */
  #forgotten = 0;

  /** `wallMs` returns fractional ms since the Unix epoch, on a clock shared by all tabs of a machine. */
  constructor(process: string, run: string, wallMs: () => number, most = operationsMax) {
    this.#process = process;
    this.run = run;
    this.#wallMs = wallMs;
    this.#operationsMax = most;
  }

  lines(): readonly HistoryLine[] {
    return [...this.#lines];
  }

  /**
   * Records an invocation and returns a function to call once with its outcome. A command that was definitely
   * not executed (`not-taken`) is removed from the history.
   */
  invoke(command: PlainCommand): (outcome: CommandResult | 'unknown' | 'not-taken') => void {
    const op = this.#nextOp++;
    const written = writtenValue(command);
    this.#add(op, command, 'invoke', written);
    return (outcome) => {
      if (outcome === 'not-taken' || goesByItself(outcome)) this.#remove(op);
      else if (outcome === 'unknown') this.#add(op, command, 'info', written);
      // A full store rejects the command regardless of its condition, so the checker learns nothing from it.
      else if (!outcome.ok) this.#add(op, command, outcome.reason === 'full' ? 'info' : 'fail', written);
      else this.#add(op, command, 'ok', foundValue(outcome) ?? written);
    };
  }

  #remove(op: number): void {
    const at = this.#lines.findLastIndex((line) => line.op === op);
    if (at >= 0) this.#lines.splice(at, 1);
  }

  #add(op: number, command: PlainCommand, type: HistoryLine['type'], value: Json): void {
    // A checker cannot use a completion whose invocation has been evicted.
    if (op <= this.#forgotten) return;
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
    if (this.#nextOp - this.#forgotten <= 1.25 * this.#operationsMax) return;
    this.#forgotten = this.#nextOp - this.#operationsMax;
    this.#lines = this.#lines.filter((line) => line.op > this.#forgotten);
  }
}

/**
 * Converts a command to the form that the checker understands. Returns null if a history cannot describe its
 * effect: an ephemeral entry disappears by itself, and a sequential entry's path is known only from the
 * result.
 */
export function asPlain(command: Command): PlainCommand | null {
  if (command.op === 'watch') return null;
  if (command.op !== 'create') return command;
  const { path, value, ephemeral, sequential } = command;
  return ephemeral || sequential ? null : { op: 'put', path, value, ifVersion: 0 };
}

const sequentialPath = /\d{10}$/;

/** Returns true for a read of an ephemeral or sequential entry, whose write is not in the history. */
function goesByItself(outcome: CommandResult | 'unknown'): boolean {
  if (typeof outcome === 'string' || !outcome.ok || outcome.op !== 'get') return false;
  return outcome.owner !== undefined || sequentialPath.test(outcome.path);
}

function writtenValue(command: PlainCommand): Json {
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
