import { majority } from '@quorate/protocols/core';
import type { NodeAction, Tagged } from '../../sdk/index.js';
import { formatValue } from '../harness/describe.js';
import type { Step, Violation } from '../harness/types.js';

/** The text and kind of a violation. */
export type ViolationText = Pick<Violation, 'title' | 'explanation' | 'kind'>;

/** Formats an untrusted id or value for a report. */
export const quote = (value: string): string => formatValue(value, 40);

/**
 * Passes each message and output of a step to `check`, in order, and returns the first violation. It continues
 * after a violation, so that `check` can record them all.
 */
export function checkEmitted<Message, Output>(
  { node, actions }: Step<Message, Tagged, Output>,
  check: (emitted: Message | Output) => ViolationText | null,
): Violation | null {
  let violation: Violation | null = null;
  for (const action of actions) {
    if (action.kind !== 'send' && action.kind !== 'output') continue;
    const report = check(action.kind === 'send' ? action.message : action.output);
    if (report !== null)
      violation ??= { ...report, nodes: [node], line: action.line, callerLine: action.callerLine };
  }
  return violation;
}

export function listSends<Message>(actions: readonly NodeAction<Message, unknown>[]) {
  return actions.filter((action) => action.kind === 'send');
}

export function getMajority(nodes: readonly string[]): number {
  return majority(nodes.length);
}
