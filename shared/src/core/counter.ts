import * as v from 'valibot';

/**
 * Maximum value of a monotonic counter, such as a clock, timestamp or version. No correct node comes near it:
 * as a Unix time in ms, it is the year 10889. Twice this value is still a safe integer, so a peer's value
 * cannot make arithmetic inexact.
 */
export const maxCounter = 2 ** 48;

/** Validates a counter received from a peer: an integer from 0 to `maxCounter`. */
export const CounterSchema = v.pipe(v.number(), v.safeInteger(), v.minValue(0), v.maxValue(maxCounter));

/**
 * Returns one more than the highest known value. It saturates at `maxCounter`, so that peers still accept the
 * result.
 */
export function nextCounter(...known: readonly number[]): number {
  return Math.min(maxCounter, Math.max(...known) + 1);
}

/** The most that a single message can add to a term, ballot, epoch, view, round or incarnation. Correct nodes never drift this far apart. */
export const maxJump = 2 ** 32;

/** The part of a Process's state that `admitJump` uses. */
export type JumpGuard = {
  /** Number of jumps rejected since the last one that was admitted. Not persisted. */
  rejectedJumps: number;
};

/**
 * Returns whether a node whose counter is `known` may act on a peer's value, `received`. A jump of n times
 * `maxJump` takes n messages. One message therefore cannot exhaust the counter, and a node that is far behind
 * still catches up, because its peers retransmit.
 */
export function admitJump(guard: JumpGuard, received: number, known: number): boolean {
  const jump = received - known;
  if (jump <= maxJump) return true;
  const isAdmitted = jump <= maxJump * (guard.rejectedJumps + 1);
  guard.rejectedJumps = isAdmitted ? 0 : guard.rejectedJumps + 1;
  return isAdmitted;
}
