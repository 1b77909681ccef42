import { type ClockAssumptions, serverInstanceName } from '../../core/index.js';
import type { Instance } from '../instance.js';
import type { RunSpec } from '../run-spec.js';

type ClockedRun = { readonly spec: RunSpec; instance(name: string): Instance | undefined };

/**
 * Returns the bound on clock drift that a run's safety assumes, or null if it makes no timing assumptions.
 */
export function getClockDriftBound({ protocol, options }: RunSpec): ClockAssumptions | null {
  return protocol.faultModel.clocks?.(options) ?? null;
}

/**
 * Notifies this node's protocol process that the cluster's speed or pause state has changed. Does nothing
 * unless the protocol's safety depends on clocks, as it does with leases.
 */
export function notifyProtocolOfClockSpeed(
  run: ClockedRun,
  { speed, paused }: { readonly speed: number; readonly paused: boolean },
): void {
  if (getClockDriftBound(run.spec) === null) return;
  run.instance(serverInstanceName)?.dispatch({ type: 'speedChanged', speed, isPaused: paused });
}
