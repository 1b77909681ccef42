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
