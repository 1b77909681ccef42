import * as v from 'valibot';
import {
  addTraceNote,
  CounterSchema,
  type DiskContents,
  mayAdoptPeerCounter,
  nextCounterValue,
} from '../core/index.js';
import type { DetectorStepContext } from './step.js';

export const incarnationDiskKey = 'incarnation';
/**
 * How many SWIM incarnation numbers a node reserves with one disk write. Reserving a block lets it refute
 * most suspicions without waiting for the disk.
 */
export const incarnationNumbersPerReservation = 64;

/**
 * Reserves incarnation numbers above any that the node may have used before its restart. The node sends
 * nothing until the reservation is durable. Throws if the stored value is invalid.
 */
export function recoverIncarnation(step: DetectorStepContext, { values }: DiskContents): void {
  const written = values[incarnationDiskKey];
  const limit = written === undefined ? 0 : v.parse(CounterSchema, written);
  step.state.incarnation.durableLimit = limit;
  reserve(step, nextCounterValue(limit));
}

/**
 * Refutes a suspicion by raising this node's incarnation number, if the suspicion concerns the current number
 * or a later one. Only a node itself may raise its number (SWIM section 4.2).
 */
export function refuteSuspicion(step: DetectorStepContext, suspectedIn: number): void {
  const { incarnation } = step.state;
  const to = nextCounterValue(suspectedIn);
  if (to <= incarnation.current) return;
  if (!mayAdoptPeerCounter(step.state, suspectedIn, incarnation.current)) return;
  if (to > incarnation.durableLimit) reserve(step, to);
  else adoptIncarnation(step, to);
}

function adoptIncarnation(step: DetectorStepContext, to: number): void {
  step.state.incarnation.current = to;
  addTraceNote(step, 'suspicion-refuted', { incarnation: to });
}

/**
 * Starts using a new incarnation number once its reservation is on disk. Returns true if this is the node's
 * first incarnation number since it started.
 */
export function onIncarnationPersisted(step: DetectorStepContext): boolean {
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
function reserve(step: DetectorStepContext, wanted: number): void {
  const { incarnation } = step.state;
  // Allow one write at a time. A suspicion that arrives meanwhile will be repeated.
  if (incarnation.writing !== null) return;
  const limit = nextCounterValue(wanted + incarnationNumbersPerReservation - 1);
  incarnation.lastWrite += 1;
  incarnation.writing = { limit, wanted };
  const ops = [{ kind: 'set', key: incarnationDiskKey, value: limit } as const];
  step.effects.push({ type: 'persist', write: incarnation.lastWrite, ops });
}
