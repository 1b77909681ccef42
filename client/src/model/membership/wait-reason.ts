import { findVoterSetWithoutMajority } from '../../api/majorities.js';
import type { ClusterStatus, NodeInfo } from '../../api/types.js';
import { isTabRunning } from './tabs.js';

/** The reason why a command has no response yet, as far as this tab knows. */
export type CommandWaitReason = 'paused' | 'no-majority' | 'no-leader' | 'on-its-way';

/**
 * Returns the most fundamental reason why a command has no response yet. For example, a missing majority
 * takes priority over a missing leader.
 */
export function getCommandWaitReason(status: ClusterStatus, tabs: readonly NodeInfo[]): CommandWaitReason {
  if (status.paused) return 'paused';
  const there = new Set(tabs.filter(isTabRunning).map((tab) => tab.id));
  if (findVoterSetWithoutMajority(status, (id) => there.has(id)) !== null) return 'no-majority';
  return status.leader === null || !there.has(status.leader) ? 'no-leader' : 'on-its-way';
}
