import { byzantineQuorumSize, majority } from '@quorate/shared/core';
import { findVoterSetWithoutMajority } from '../api/majorities.js';
import type { QuorumConfig } from '../narration/index.js';
import { isTabRunning } from './model/waiting.js';
import type { Screen } from './screen.js';

/**
 * Returns the voters and the quorum size of the displayed run. During a membership change there are two voter
 * sets, and it prefers one that currently lacks a majority.
 */
export function getQuorumConfig(screen: Screen): QuorumConfig {
  const status = screen.app.status.value;
  const there = new Set(screen.tabs.filter(isTabRunning).map(({ id }) => id));
  const voters = findVoterSetWithoutMajority(status, (id) => there.has(id)) ?? status.voters;
  return { voters, needed: (screen.toleratesByzantine ? byzantineQuorumSize : majority)(voters.length) };
}
