import * as v from 'valibot';
import { admitJump, CounterSchema, type DiskImage, nextCounter, note } from '../core/index.js';
import type { Step } from './step.js';

export const incarnationKey = 'incarnation';
/** Incarnations reserved on disk at a time, so that a refutation seldom waits for it. */
export const reserved = 64;

/**
 * A life begins with an incarnation above all that the last one may have used. The node says nothing before that is on disk.
 * Throws when the disk holds what no detector wrote.
 */
export function recoverIncarnation(step: Step, { values }: DiskImage): void {
  const written = values[incarnationKey];
  const limit = written === undefined ? 0 : v.parse(CounterSchema, written);
  step.state.incarnation.durableLimit = limit;
  reserve(step, nextCounter(limit));
}

/** Only a node itself raises its incarnation, and only when it is accused in the present one, or in a later one (SWIM 4.2). */
export function defend(step: Step, accusedIn: number): void {
  const { incarnation } = step.state;
  const to = nextCounter(accusedIn);
  if (to <= incarnation.current) return;
  if (!admitJump(step.state, accusedIn, incarnation.current)) return;
  if (to > incarnation.durableLimit) reserve(step, to);
  else refute(step, to);
}

function refute(step: Step, to: number): void {
  step.state.incarnation.current = to;
  note(step, 'accusation-refuted', { incarnation: to });
}

/** What was reserved is taken up. Answers true when the node has just got its first incarnation. */
export function onPersisted(step: Step): boolean {
  const { incarnation } = step.state;
  const { writing, current } = incarnation;
  if (writing === null) return false;
  incarnation.writing = null;
  incarnation.durableLimit = writing.limit;
  if (current > 0) refute(step, writing.wanted);
  else incarnation.current = writing.wanted;
  return current === 0;
}

/** Reserves incarnations from `wanted` on, which is taken up once that is on disk. */
function reserve(step: Step, wanted: number): void {
  const { incarnation } = step.state;
  // One write at a time: an accusation that comes meanwhile will come again.
  if (incarnation.writing !== null) return;
  const limit = nextCounter(wanted + reserved - 1);
  incarnation.lastWrite += 1;
  incarnation.writing = { limit, wanted };
  const ops = [{ kind: 'set', key: incarnationKey, value: limit } as const];
  step.effects.push({ type: 'persist', write: incarnation.lastWrite, ops });
}
