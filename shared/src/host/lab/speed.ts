import { type ClockBound, serverInstance } from '../../core/index.js';
import type { Instance } from '../instance.js';
import type { RunSpec } from '../run-spec.js';

type ClockedRun = { readonly spec: RunSpec; instance(name: string): Instance | undefined };

/** Returns what the safety of a run assumes of clocks; null if it assumes nothing. */
export function clockBoundOf({ protocol, options }: RunSpec): ClockBound | null {
  return protocol.bears.clocks?.(options) ?? null;
}

/** Passes the node's speed to the server of a run, if the run's safety depends on clocks. */
export function reportSpeed(
  run: ClockedRun,
  { pace, paused }: { readonly pace: number; readonly paused: boolean },
): void {
  if (clockBoundOf(run.spec) === null) return;
  run.instance(serverInstance)?.dispatch({ type: 'speedChanged', speed: pace, isPaused: paused });
}
