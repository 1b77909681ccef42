import { lackingMajority } from '../../api/majorities.js';
import type { Status, TabInfo } from '../../api/types.js';

/** The reason why a command has no response yet, as far as this tab knows. */
export type WaitsFor = 'paused' | 'no-majority' | 'no-leader' | 'on-its-way';

/** Returns whether the tab is open and its node is not crashed. */
export function isThere(tab: TabInfo): boolean {
  return tab.presence === 'here' && tab.lab !== 'crashed';
}

/**
 * Returns the most fundamental reason why a command has no response yet. For example, a missing majority
 * takes priority over a missing leader.
 */
export function waitsFor(status: Status, tabs: readonly TabInfo[]): WaitsFor {
  if (status.paused) return 'paused';
  const there = new Set(tabs.filter(isThere).map((tab) => tab.id));
  if (lackingMajority(status, (id) => there.has(id)) !== null) return 'no-majority';
  return status.leader === null || !there.has(status.leader) ? 'no-leader' : 'on-its-way';
}
