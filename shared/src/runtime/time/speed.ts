import { type ClockAssumptions, serverInstance } from '../../core/index.js';
import type { Instance } from '../instance.js';
import type { RunSpec } from '../run-spec.js';

type ClockedRun = { readonly spec: RunSpec; instance(name: string): Instance | undefined };

/**
 * Returns the bound on clock drift that a run's safety assumes, or null if it makes no timing assumptions.
 */
export function clockBoundOf({ protocol, options }: RunSpec): ClockAssumptions | null {
  return protocol.faultModel.clocks?.(options) ?? null;
}

/** Passes the node's speed to the server of a run, if the run's safety depends on clocks. */
export function reportSpeed(
  run: ClockedRun,
  { timeScale, paused }: { readonly timeScale: number; readonly paused: boolean },
): void {
  if (clockBoundOf(run.spec) === null) return;
  run.instance(serverInstance)?.dispatch({ type: 'speedChanged', speed: timeScale, isPaused: paused });
}
