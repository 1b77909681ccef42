import type { ManualPhase } from '@quorate/runtime/faults';
import type { BreakpointInfo, BreakpointsApi } from '../../../../api/types.js';

/* A breakpoint holds each phase's messages at every replica, so that a player's leave together with the others. */

function holdsPhase({ breakpoint: { on } }: BreakpointInfo, phase: ManualPhase): boolean {
  return on.event === 'send' && on.kind === phase;
}

/** Makes every replica send its messages of a phase. Does nothing if they have been released already. */
export async function releasePhase(
  breakpoints: BreakpointsApi,
  phase: ManualPhase,
  run?: string,
): Promise<void> {
  for (const each of breakpoints.list(run)) if (holdsPhase(each, phase)) await breakpoints.remove(each.id);
}
