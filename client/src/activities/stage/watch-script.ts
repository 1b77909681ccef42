import type { NodeId } from '@quorate/protocols/core';
import { QuorateError } from '../../api/error.js';
import type { Stage, StageClock } from './stage.js';

/** The deadlines of everything that people wait for, in real ms. */
export const deadlinesMs = {
  /** Without any progress, a script is stalled. The longest quiet wait in a lesson is an election timeout of 12 s. */
  idle: 14_000,
  /** The page names the awaited nodes, and offers to continue without them. */
  overdue: 17_000,
  /** A lesson's step or a lab's set-up is abandoned, even if it appears to make progress. */
  limit: 45_000,
} as const;

export const watchIntervalMs = 250;

/** How long a script has been running, and how long it has made no progress, in real ms. */
export type ScriptWait = { readonly elapsedMs: number; readonly idleMs: number };

/** Waits for a script, and calls `check` periodically meanwhile. If `check` throws, the script is cancelled. */
export async function watchScript<Result>(
  stage: Stage,
  clock: Pick<StageClock, 'advance'>,
  script: Promise<Result>,
  check: (wait: ScriptWait) => Promise<void> | void,
): Promise<Result> {
  const settled = Promise.allSettled([script]);
  let last = { key: '', atMs: 0 };
  try {
    // Counting the intervals leaves out any time for which this page itself was suspended.
    for (let elapsedMs = watchIntervalMs; ; elapsedMs += watchIntervalMs) {
      if ((await Promise.race([settled, clock.advance(watchIntervalMs)])) !== undefined) return script;
      const key = stage.progressKey;
      if (key !== last.key) last = { key, atMs: elapsedMs };
      await check({ elapsedMs, idleMs: elapsedMs - last.atMs });
    }
  } catch (error) {
    stage.cancel();
    throw error;
  }
}

/** Throws a `timeout` error if a script has missed a deadline. */
export function throwIfStalled({ elapsedMs, idleMs }: ScriptWait): void {
  if (idleMs >= deadlinesMs.idle || elapsedMs >= deadlinesMs.limit)
    throw new QuorateError('timeout', 'The cluster did not reach the expected state in time.');
}

/** Returns the nodes that a script was waiting for when it failed. */
export function listAwaitedAfter(error: unknown, stage: Stage): readonly NodeId[] {
  return error instanceof QuorateError && error.node !== undefined ? [error.node] : stage.listAwaited();
}
