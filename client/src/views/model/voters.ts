import { crashesTolerated } from '@quorate/shared/core';
import { findFacts } from '@quorate/shared/facts';
import type { TabInfo } from '../../api/types.js';

export const votersMin = 3;
export const votersMax = 9;
/** Maximum number of voters to suggest. More than five are hard to follow on screen. */
const suggestedMax = 5;

/**
 * The number of crashed nodes and, separately, of Byzantine nodes that a cluster tolerates. `byzantineNodes`
 * is null if the protocol assumes that all nodes are correct.
 */
export type Borne = { readonly crashes: number; readonly liars: number | null };

export function borneBy(protocol: string, voters: number): Borne {
  const found = findFacts(protocol);
  const options = found?.parseOptions({});
  return {
    crashes: found?.bears.crashes?.(voters, options) ?? crashesTolerated(voters),
    liars: found?.bears.liars?.(voters, options) ?? null,
  };
}

/** Returns the minimum number of voters for a protocol. A single-node run is allowed as an exception. */
export function fewestOf(protocol: string): number {
  return Math.max(votersMin, findFacts(protocol)?.voters.min ?? votersMin);
}

/** Returns the tabs that can become voters: those that are present and are not spectators. */
export function eligible(tabs: readonly TabInfo[]): readonly TabInfo[] {
  return tabs.filter((tab) => !tab.watching && tab.presence === 'here');
}

const hardToReach: ReadonlySet<TabInfo['link']> = new Set(['backoff', 'silent'] as const);

/**
 * Suggests up to five voters, leaving out any that would not add fault tolerance. Tabs are taken in order of
 * joining, with poorly connected ones last, so that the suggestion is stable. Suggests a single voter if
 * there are too few tabs for the protocol.
 */
export function suggestVoters(tabs: readonly TabInfo[], protocol: string): readonly string[] {
  const all = eligible(tabs);
  const good = all.filter((tab) => !hardToReach.has(tab.link));
  const fewest = fewestOf(protocol);
  // For a Byzantine protocol, prefer a size that tolerates at least one Byzantine node.
  const wanted = borneBy(protocol, fewest).liars === 0 ? fewest + 1 : fewest;
  const isEnough = good.length >= wanted;
  const pool = isEnough ? good : [...good, ...all.filter((tab) => !good.includes(tab))];
  let count = Math.min(pool.length, isEnough ? suggestedMax : wanted);
  while (count > fewest && isOneTooMany(protocol, count)) count -= 1;
  return pool.slice(0, count < fewest ? 1 : count).map((tab) => tab.id);
}

/**
 * Returns an equally large set of voters for the next run, rotating through the tabs in order of joining so
 * that every tab gets a turn. Returns null if every tab already votes.
 */
export function nextVoters(tabs: readonly TabInfo[], voters: readonly string[]): readonly string[] | null {
  const ids = eligible(tabs).map(({ id }) => id);
  const votes = (at: number): boolean => voters.includes(ids[at % ids.length] ?? '');
  const first = ids.findIndex((_, at) => !votes(at) && votes(at + ids.length - 1));
  if (first < 0) return null;
  return [...ids.slice(first), ...ids.slice(0, first)].slice(0, voters.length);
}

/** Returns whether one voter fewer would tolerate the same faults. */
function isOneTooMany(protocol: string, voters: number): boolean {
  const [all, less] = [borneBy(protocol, voters), borneBy(protocol, voters - 1)];
  return all.crashes === less.crashes && all.liars === less.liars;
}

/** Returns why a run cannot start with these voters, or null if it can. A single voter is always allowed. */
export function votersProblem(voters: readonly string[], protocol: string): 'none' | 'few' | 'many' | null {
  if (voters.length === 0) return 'none';
  if (voters.length > 1 && voters.length < fewestOf(protocol)) return 'few';
  return voters.length > votersMax ? 'many' : null;
}

/**
 * Moves this tab to the end of the voters. Where leadership rotates, the secret Byzantine node is the leader,
 * which would otherwise usually be the host's own tab.
 */
export function inTurn(voters: readonly string[], own: string | undefined): readonly string[] {
  return [...voters.filter((id) => id !== own), ...voters.filter((id) => id === own)];
}
