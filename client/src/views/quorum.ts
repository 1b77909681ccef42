import { byzantineQuorum, majority } from '@quorate/shared/core';
import { votersWithoutMajority } from '../api/majorities.js';
import type { QuorumConfig } from '../narration/index.js';
import { isTabRunning } from './model/waiting.js';
import type { Screen } from './screen.js';

/**
 * Returns the voters and the quorum size of the displayed run. During a membership change, it uses the set of
 * voters that lacks a majority, if there is one.
 */
export function quorumOf(screen: Screen): QuorumConfig {
  const status = screen.app.status.value;
  const there = new Set(screen.tabs.filter(isTabRunning).map(({ id }) => id));
  const voters = votersWithoutMajority(status, (id) => there.has(id)) ?? status.voters;
  return { voters, needed: (screen.toleratesByzantine ? byzantineQuorum : majority)(voters.length) };
}
