import { byzantineQuorumSize, majority } from '@quorate/shared/core';
import { findVoterSetWithoutMajority } from '../api/majorities.js';
import { isTabRunning } from '../model/membership/waiting.js';
import type { QuorumConfig } from '../model/narration/index.js';
import type { Screen } from './screen.js';

/**
 * Returns the voters and the quorum size of the displayed cluster.
 * During a membership change, both the old and the new voters need a majority. If one of these sets lacks it,
 * that set is returned.
 */
export function getQuorumConfig(screen: Screen): QuorumConfig {
  const status = screen.app.status.value;
  const there = new Set(screen.tabs.filter(isTabRunning).map(({ id }) => id));
  const voters = findVoterSetWithoutMajority(status, (id) => there.has(id)) ?? status.voters;
  return { voters, needed: (screen.toleratesByzantine ? byzantineQuorumSize : majority)(voters.length) };
}
