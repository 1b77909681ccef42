/*
 * A count or a deadline fails long after the step that is to blame. A check therefore describes that step, and the
 * tester finds it in the recording. A check needs no history of its own for this.
 */

import type { NodeAction } from '../../sdk/index.js';
import type { Cause, CauseReason, Step, StepPattern } from './types.js';

/** The reasons that blame a call. The others are about something missing, which has no source line. */
const blamingReasons: readonly CauseReason[] = [
  'extraElection',
  'extraMessage',
  'extraReset',
  'messageLoop',
  'partialSend',
  'peerChoice',
  'timeoutChoice',
  'stoppedTimer',
];

export function first(reason: CauseReason, node: string | null, ...patterns: StepPattern[]): Cause {
  return { reason, pick: 'first', node, patterns };
}

export function last(reason: CauseReason, node: string | null, ...patterns: StepPattern[]): Cause {
  return { reason, pick: 'last', node, patterns };
}

/** Returns a cause for a step that a check has kept, if that step also matches `pattern`. */
export function atStep(
  reason: CauseReason,
  { node, timeMs, input }: Pick<Step, 'node' | 'timeMs' | 'input'>,
  pattern: StepPattern = {},
): Cause {
  return first(reason, node, { ...pattern, input, fromMs: timeMs, toMs: timeMs });
}

export const starts: StepPattern = { input: { kind: 'start' } };
export const clearsTimer: StepPattern = { action: { kind: 'clearTimer' } };
/** A timer of up to 50 ms is a heartbeat or the tick of a program that polls a deadline. */
export const setsTimeout: StepPattern = { action: { kind: 'setTimer', delayMs: (ms: number) => ms > 50 } };

export function receives(message: object, from?: string): StepPattern {
  return { input: { kind: 'message', from, message } };
}

export function receivesRequest(request: object = {}): StepPattern {
  return { input: { kind: 'request', request } };
}

export function sends(message: object, to?: string): StepPattern {
  return { action: { kind: 'send', to, message } };
}

export function outputs(output: object): StepPattern {
  return { action: { kind: 'output', output } };
}

/** A step that a cause describes. `index` is its position among all events of the run. */
export type Match = {
  readonly reason: CauseReason;
  readonly index: number;
  readonly call: NodeAction | null;
};

/** Searches the steps of a run, in order, for the one that a list of causes describes. */
export class CauseFinder {
  private readonly matches = new Map<Cause, Match>();

  constructor(private readonly causes: readonly Cause[]) {}

  add(step: Step, index: number): void {
    for (const cause of this.causes) {
      const { reason, pick, node, patterns } = cause;
      if ((node !== null && node !== step.node) || (pick === 'first' && this.matches.has(cause))) continue;
      for (const { input, action, fromMs = 0, toMs = Infinity } of patterns) {
        if (step.timeMs < fromMs || step.timeMs > toMs || !contains(step.input, input)) continue;
        const call = action === undefined ? null : step.actions.find((each) => contains(each, action));
        if (call === undefined) continue;
        this.matches.set(cause, { reason, index, call: blamingReasons.includes(reason) ? call : null });
        break;
      }
    }
  }

  get match(): Match | null {
    return this.causes.flatMap((cause) => this.matches.get(cause) ?? [])[0] ?? null;
  }
}

function contains(value: unknown, pattern: unknown): boolean {
  if (pattern === undefined) return true;
  if (typeof pattern === 'function') return pattern(value) === true;
  if (Array.isArray(pattern))
    return Array.isArray(value) && pattern.every((part) => value.some((each) => contains(each, part)));
  if (typeof pattern !== 'object' || pattern === null) return value === pattern;
  if (typeof value !== 'object' || value === null) return false;
  return Object.entries(pattern).every(([name, part]) => contains(Reflect.get(value, name), part));
}
