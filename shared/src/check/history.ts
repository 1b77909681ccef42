import * as v from 'valibot';
import type { BasicStoreCommand, Json } from '../store/index.js';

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
  readonly f: BasicStoreCommand['op'];
  readonly key: string;
  readonly value: Json;
  readonly ifVersion?: number;
  readonly timeMs: number;
};

/**
 * Thrown for a history that is malformed or inconsistent. The message gives the location and what was
 * expected.
 */
export class InvalidHistoryError extends Error {
  override readonly name = 'InvalidHistoryError';
}

const whole = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const LineSchema = v.object({
  op: whole,
  process: v.string(),
  type: v.picklist(['invoke', 'ok', 'fail', 'info']),
  f: v.picklist(['get', 'put', 'delete', 'cas', 'list', 'sync']),
  key: v.string(),
  // Anything that JSON.parse returns is valid JSON.
  value: v.custom<Json>(() => true),
  ifVersion: v.exactOptional(whole),
  timeMs: v.pipe(v.number(), v.finite()),
});

/**
 * Parses a history with one JSON object per line, ignoring empty lines. Throws an `InvalidHistoryError` with
 * the line number.
 */
export function parseHistory(text: string): HistoryLine[] {
  const lines: HistoryLine[] = [];
  text.split('\n').forEach((line, at) => {
    if (line.trim() !== '') lines.push(parseLine(line, at + 1));
  });
  return lines;
}

function parseLine(line: string, number: number): HistoryLine {
  let given: unknown;
  try {
    given = JSON.parse(line);
  } catch (error) {
    throw new InvalidHistoryError(
      `line ${number} is not JSON: ${error instanceof Error ? error.message : String(error)}`,
    );
  }
  const parsed = v.safeParse(LineSchema, given, { abortEarly: true });
  if (parsed.success) return parsed.output;
  const [issue] = parsed.issues;
  throw new InvalidHistoryError(`line ${number}: ${v.getDotPath(issue) ?? 'the line'}: ${issue.message}`);
}
