import type { Observation } from '@quorate/shared/core';

/** Returns the phase that one replica is in, or null if it is idle. */
export function getReplicaPhase(observation: Observation): string | null {
  const { role, slots } = observation;
  return role === 'view-change' ? role : slotPhaseOf(observation, slots?.executed ?? 0);
}

/**
 * Returns true if a PBFT cluster is changing view: it has no primary, or more than f replicas have left the
 * current view.
 */
export function isViewChanging(running: readonly Observation[]): boolean {
  const primaryView = Math.max(
    -1,
    ...running.flatMap(({ role, epoch }) => (role === 'primary' ? epoch : [])),
  );
  const left = running.filter(({ role, epoch }) => role === 'view-change' && epoch > primaryView);
  return left.length > (primaryView === -1 ? 0 : Number(left[0]?.detail['f'] ?? 0));
}

/** Returns the furthest phase that a replica has reached for the next sequence number, or null if there is none. */
export function getClusterPhase(running: readonly Observation[]): string | null {
  if (isViewChanging(running)) return 'view-change';
  const executed = Math.max(0, ...running.map(({ slots }) => slots?.executed ?? 0));
  const phases = running.map((each) => (each.role === 'view-change' ? null : slotPhaseOf(each, executed)));
  return ['pre-prepare', 'prepare', 'commit'].findLast((phase) => phases.includes(phase)) ?? null;
}

/**
 * Returns the phase (such as prepare or commit) that a replica has reached for its first sequence
 * number above `executed`.
 */
function slotPhaseOf({ role, slots }: Observation, executed: number): string | null {
  const slot = slots?.shown.find(({ sequence }) => sequence > executed);
  switch (slot?.phase) {
    case 'batch-missing':
      return 'pre-prepare';
    case 'pre-prepared':
      // A backup sends its PREPARE as soon as it accepts the PRE-PREPARE.
      return role === 'primary' && slot.prepares <= 1 ? 'pre-prepare' : 'prepare';
    case 'prepared':
    case 'tentative':
      return 'commit';
    default:
      return null;
  }
}
