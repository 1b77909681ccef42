import type { NodeId } from '@quorate/protocols/core';
import {
  type BreakpointWithId,
  isPauseTriggerEvent,
  isSecrecyHold,
  type PauseTrigger,
} from '@quorate/runtime';
import { QuorateError } from '../../../api/error.js';
import { type BreakpointEntry, nodeRunsServer, type RunEntry } from './document.js';

/** Returns the run after `node` has hit one of its breakpoints. */
export function recordBreakpointHit(run: RunEntry, hit: BreakpointEntry, node: NodeId): RunEntry {
  const breakpoints = run.breakpoints.map((entry) =>
    entry.id === hit.id ? { ...entry, hitBy: node } : entry,
  );
  const { action, on } = hit.breakpoint;
  if (action !== 'pause' || run.paused) return { ...run, breakpoints };
  return { ...run, breakpoints, paused: true, stoppedAt: isPauseTriggerEvent(on) ? on.event : null };
}

/** Returns an unpaused copy of the run, without the breakpoints that were hit or are marked `untilResume`. */
export function resumeRun(run: RunEntry): RunEntry {
  const breakpoints = run.breakpoints.filter(
    ({ breakpoint, hitBy }) => hitBy === null && breakpoint.untilResume !== true,
  );
  return { ...run, breakpoints, paused: false, pausedBy: null, stoppedAt: null };
}

/** Returns whether a breakpoint keeps the run's traces, summaries and evidence in the tabs that produce them. */
export function isRunSecret(run: RunEntry | null): boolean {
  return run?.breakpoints.some(isSecrecyHold) === true;
}

/** Returns the error for an action whose result could identify a Byzantine node in a secret run. */
export function createSecretRunError(): QuorateError {
  return new QuorateError('not-allowed', 'That is not possible until the secret roles are revealed.');
}

function isBreakpointSetAt(run: RunEntry, { breakpoint }: BreakpointWithId, node: NodeId): boolean {
  // Non-voters forward broadcasts too, so a hold applies to them. They must not be able to pause the run.
  return breakpoint.nodes?.includes(node) ?? (breakpoint.action === 'hold' || nodeRunsServer(run, node));
}

/** Returns the breakpoint with this id if it can still stop `node`, and null otherwise. */
export function findPendingBreakpoint(run: RunEntry, id: string, node: NodeId): BreakpointEntry | null {
  const entry = run.breakpoints.find((each) => each.id === id);
  const isPending = entry?.hitBy === null && entry.breakpoint.action !== 'hold';
  return isPending && isBreakpointSetAt(run, entry, node) ? entry : null;
}

/**
 * Returns the breakpoints that a node's runtime applies. A `pause` breakpoint that was hit is included,
 * because it may be holding messages until the run resumes.
 */
export function listBreakpointsForNode(run: RunEntry, node: NodeId): readonly BreakpointWithId[] {
  return run.breakpoints
    .filter((entry) => isBreakpointSetAt(run, entry, node))
    .filter(({ breakpoint, hitBy }) => hitBy === null || breakpoint.action === 'pause')
    .map(({ id, breakpoint }) => ({ id, breakpoint }));
}

/** Returns the milestone, such as a commit, at which a running run will pause. Null if there is none. */
export function findNextMilestone({ paused, breakpoints }: RunEntry): PauseTrigger | null {
  if (paused) return null;
  const events = breakpoints.flatMap(({ breakpoint }) =>
    breakpoint.action === 'pause' ? breakpoint.on : [],
  );
  return events.findLast(isPauseTriggerEvent)?.event ?? null;
}
