import { findManifest } from '@quorate/protocols/manifest';
import type { RoomDocument } from '../../src/room/index.js';
import type { VirtualTab } from '../simulated-room/virtual-tab.js';
import type { ActionHistory, ActionOutcome, PerformedAction } from './action-history.js';
import { uncheckedRenameTabName } from './attacks.js';
import type { RoomViolation } from './invariants.js';
import { reconfigureActionLabel } from './user-actions.js';

/** Number of most recent puts that are read back at the end of a simulation. */
const maxVerifiedPuts = 3;

/** Outcomes which guarantee that a rename had no effect. */
const certainlyRefused: ReadonlySet<ActionOutcome> = new Set([
  'not-host',
  'not-allowed',
  'unknown-node',
  'not-in-room',
] as const);

/**
 * Returns a violation if an acknowledged rename was lost, unless a later rename replaced it or its author was
 * notified of the loss.
 */
export function findLostRename(
  actionHistory: ActionHistory,
  tabs: readonly VirtualTab[],
  { names }: RoomDocument,
): RoomViolation | null {
  const renames = actionHistory.all.filter(({ renames }) => renames !== undefined);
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
      names.some(
        ({ node, name }) => node === given.node && (name === given.name || name === uncheckedRenameTabName),
      )
    )
      continue;
    if (!actionHistory.wasNotifiedOfLoss(tab))
      return {
        invariant: 'nothing-lost',
        reason: `the name "${given.name}" assigned by ${tab.name} was lost`,
      };
  }
  return null;
}

/**
 * Returns the latest acknowledged writes that must still be readable. A write qualifies if its run is active,
 * has a live quorum and never had a Byzantine node.
 */
export function findVerifiablePuts(
  actionHistory: ActionHistory,
  tabs: readonly VirtualTab[],
  { runs, removed }: RoomDocument,
): readonly PerformedAction[] {
  const present = new Set(tabs.filter(({ room }) => room.nodeHandle?.alive === true).map(({ id }) => id));
  const healthyRuns = runs.filter(({ id, running, paused, faults, servers, voters, protocol }) => {
    // Faults can remain if no authorised tab is left to clear them, and they may prevent a majority.
    if (!running || paused || faults.length > 0) return false;
    if (findManifest(protocol)?.kind !== 'log') return false;
    const inRun = actionHistory.all.filter(({ run }) => run === id);
    // After a reconfiguration request, any server may be needed for a quorum.
    const isChanged = inRun.some(({ text }) => text === reconfigureActionLabel);
    const spare = isChanged ? 0 : Math.floor((voters.length - 1) / (protocol === 'pbft' ? 3 : 2));
    const missing = servers.filter((server) => !present.has(server) || removed.includes(server));
    return missing.length <= spare && !inRun.some(({ isByzantine }) => isByzantine);
  });
  return actionHistory.all
    .filter(
      ({ puts, outcome, run }) =>
        puts !== undefined && outcome === 'done' && healthyRuns.some(({ id }) => id === run),
    )
    .slice(-maxVerifiedPuts);
}
