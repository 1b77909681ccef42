import { byzantineQuorum, majority } from '@quorate/shared/core';
import { lackingMajority } from '../api/majorities.js';
import type { Quorum } from '../story/index.js';
import { isThere } from './model/waiting.js';
import type { Screen } from './screen.js';

/**
 * Returns the voters and the quorum size of the displayed run. During a membership change, it uses the set of
 * voters that lacks a majority, if there is one.
 */
export function quorumOf(screen: Screen): Quorum {
  const status = screen.app.status.value;
  const there = new Set(screen.tabs.filter(isThere).map(({ id }) => id));
  const voters = lackingMajority(status, (id) => there.has(id)) ?? status.voters;
  return { voters, needed: (screen.bearsLiars ? byzantineQuorum : majority)(voters.length) };
}
