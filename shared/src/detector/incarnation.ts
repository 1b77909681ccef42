import * as v from 'valibot';
import { admitJump, CounterSchema, type DiskContents, nextCounter, note } from '../core/index.js';
import type { Step } from './step.js';

export const incarnationKey = 'incarnation';
/**
 * Number of incarnation numbers reserved on disk at a time, so that a refutation rarely waits for a write.
 */
export const incarnationBlockSize = 64;

/**
 * Reserves incarnation numbers above any that the node may have used before its restart. The node sends
 * nothing until the reservation is durable. Throws if the stored value is invalid.
 */
export function recoverIncarnation(step: Step, { values }: DiskContents): void {
  const written = values[incarnationKey];
  const limit = written === undefined ? 0 : v.parse(CounterSchema, written);
  step.state.incarnation.durableLimit = limit;
  reserve(step, nextCounter(limit));
}

/**
 * Refutes a suspicion by raising this node's incarnation number, if the suspicion concerns the current number
 * or a later one. Only a node itself may raise its number (SWIM section 4.2).
 */
export function refuteSuspicion(step: Step, suspectedIn: number): void {
  const { incarnation } = step.state;
  const to = nextCounter(suspectedIn);
  if (to <= incarnation.current) return;
  if (!admitJump(step.state, suspectedIn, incarnation.current)) return;
  if (to > incarnation.durableLimit) reserve(step, to);
  else adoptIncarnation(step, to);
}

function adoptIncarnation(step: Step, to: number): void {
  step.state.incarnation.current = to;
  note(step, 'suspicion-refuted', { incarnation: to });
}

/**
 * Adopts the reserved incarnation number once it is durable. Returns true if it is the first since the node
 * started.
 */
export function onPersisted(step: Step): boolean {
  const { incarnation } = step.state;
  const { writing, current } = incarnation;
  if (writing === null) return false;
  incarnation.writing = null;
  incarnation.durableLimit = writing.limit;
  if (current > 0) adoptIncarnation(step, writing.wanted);
  else incarnation.current = writing.wanted;
  return current === 0;
}

/**
 * Persists a reservation of incarnation numbers starting at `wanted`, which is adopted once the write
 * completes.
 */
function reserve(step: Step, wanted: number): void {
  const { incarnation } = step.state;
  // Allow one write at a time. A suspicion that arrives meanwhile will be repeated.
  if (incarnation.writing !== null) return;
  const limit = nextCounter(wanted + incarnationBlockSize - 1);
  incarnation.lastWrite += 1;
  incarnation.writing = { limit, wanted };
  const ops = [{ kind: 'set', key: incarnationKey, value: limit } as const];
  step.effects.push({ type: 'persist', write: incarnation.lastWrite, ops });
}
