import type { Observation } from '@quorate/shared/core';
import { getPaxosNodeState } from './ballots.js';

/**
 * The names of each protocol's phases as the UI shows them, in the order of the protocol's paper. Protocols
 * that are not listed have no phases.
 */
export const protocolPhases: { readonly [protocol: string]: readonly string[] } = {
  paxos: ['phase-1', 'phase-2', 'chosen'],
  'multi-paxos': ['phase-1', 'phase-2'],
  zab: ['election', 'discovery', 'synchronization', 'broadcast'],
  pbft: ['pre-prepare', 'prepare', 'commit', 'view-change'],
};

/** Returns the phase that one node is in, or null if it is idle. */
export function getNodePhase(protocol: string, observation: Observation): string | null {
  const { role, leader, detail, slots } = observation;
  switch (protocol) {
    case 'paxos':
      if (getPaxosNodeState(observation).chosen !== null) return 'chosen';
      return role === 'preparing' ? 'phase-1' : role === 'proposing' ? 'phase-2' : null;
    case 'multi-paxos':
      return role === 'preparing' ? 'phase-1' : leader === null ? null : 'phase-2';
    case 'zab':
      return typeof detail['phase'] === 'string' ? detail['phase'] : null;
    case 'pbft':
      return role === 'view-change' ? role : slotPhaseOf(observation, slots?.executed ?? 0);
    default:
      return null;
  }
}

/**
 * Returns the protocol phase to show for the whole cluster, or null if it is idle. It uses the state of the
 * leader or proposer, because other nodes may be partitioned or out of date.
 */
export function getClusterPhase(protocol: string, running: readonly Observation[]): string | null {
  if (protocol === 'pbft') return pbftPhaseOf(running);
  if (protocol === 'paxos' && running.some((each) => getNodePhase(protocol, each) === 'chosen'))
    return 'chosen';
  const newestFirst = running.toSorted((a, b) => b.epoch - a.epoch);
  const [driver] = drivingRoles.flatMap((roles) => newestFirst.filter(({ role }) => roles.includes(role)));
  return driver === undefined ? null : getNodePhase(protocol, driver);
}

/**
 * Node roles in order of priority. The cluster is shown in the phase of the node with the highest-priority
 * role.
 */
const drivingRoles = [['leading'], ['preparing', 'proposing', 'prospective-leader'], ['looking']];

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

function pbftPhaseOf(running: readonly Observation[]): string | null {
  if (isViewChanging(running)) return 'view-change';
  const executed = Math.max(0, ...running.map(({ slots }) => slots?.executed ?? 0));
  const phases = running.map((each) => (each.role === 'view-change' ? null : slotPhaseOf(each, executed)));
  return protocolPhases['pbft']?.findLast((phase) => phases.includes(phase)) ?? null;
}

/**
 * PBFT: returns the phase (such as prepare or commit) that a replica has reached for its first sequence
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
