import { findFacts } from '@quorate/shared/facts';
import type { RoomDocument } from '../../room/index.js';
import type { VirtualTab } from '../virtual-tab.js';
import { otherVoters } from './buttons.js';
import { orderedName } from './mischief.js';
import type { Outcome, Pressed, Presses } from './presses.js';
import type { Broken } from './rules.js';

/** Entries that are read again at the end: the newest ones. */
const readAgainMax = 3;

/** Such a rename has changed nothing. */
const certainlyRefused: ReadonlySet<Outcome> = new Set([
  'not-host',
  'not-allowed',
  'unknown-node',
  'not-in-room',
] as const);

/** Names that were given and are gone, though no later one took their place and nobody was told. */
export function findLostName(
  presses: Presses,
  tabs: readonly VirtualTab[],
  { names }: RoomDocument,
): Broken | null {
  const renames = presses.all.filter(({ renames }) => renames !== undefined);
  for (const { renames: given, outcome, atMs, tab, by } of renames) {
    if (outcome !== 'done' || given === undefined || tab.id !== by || !tabs.includes(tab)) continue;
    const isReplaced = renames.some(
      (other) =>
        other.renames?.node === given.node &&
        other.renames.name !== given.name &&
        !certainlyRefused.has(other.outcome) &&
        (other.namedAtMs ?? other.answeredAtMs ?? Number.POSITIVE_INFINITY) >= atMs,
    );
    if (
      isReplaced ||
      names.some(({ node, name }) => node === given.node && (name === given.name || name === orderedName))
    )
      continue;
    if (!presses.wasToldOfLoss(tab))
      return { rule: 'nothing-lost', why: `"${given.name}", which ${tab.name} had given, is gone` };
  }
  return null;
}

/** Puts that were acknowledged in runs that are on, of whose nodes as many run as it takes, and none has told lies. */
export function readable(
  presses: Presses,
  tabs: readonly VirtualTab[],
  { runs, removed }: RoomDocument,
): readonly Pressed[] {
  const there = new Set(tabs.filter(({ room }) => room.lab?.alive === true).map(({ id }) => id));
  const sound = runs.filter(({ id, running, paused, faults, servers, voters, protocol }) => {
    // Faults that nobody is left to end may keep a majority apart.
    if (!running || paused || faults.length > 0) return false;
    if (findFacts(protocol)?.kind !== 'log') return false;
    const inRun = presses.all.filter(({ run }) => run === id);
    // Once somebody has asked for other voters, it may take any of them.
    const isChanged = inRun.some(({ text }) => text === otherVoters);
    const spare = isChanged ? 0 : Math.floor((voters.length - 1) / (protocol === 'pbft' ? 3 : 2));
    const missing = servers.filter((server) => !there.has(server) || removed.includes(server));
    return missing.length <= spare && !inRun.some(({ isLie }) => isLie);
  });
  return presses.all
    .filter(
      ({ puts, outcome, run }) =>
        puts !== undefined && outcome === 'done' && sound.some(({ id }) => id === run),
    )
    .slice(-readAgainMax);
}
