import type { NodeId } from '@quorate/protocols/core';
import { type ManualChoice, type ManualPlay, manualPhases } from '@quorate/runtime/faults';
import { QuorateError } from '../../../api/error.js';
import { getRunId, requireControl } from '../../../cluster/cluster.js';
import { exampleValues } from '../../../ui/text/example-values.js';
import { resumeForValue } from '../../situation/first-move.js';
import type { Stores } from '../../stores/index.js';
import { getPresets } from '../../stores/room.js';
import { listTurns } from './players.js';
import { listExecutions, readTable, type Table } from './table.js';
import { findTurn, listLatestRequests, listRivals, type Turn } from './turn.js';

/*
 * A player always has one `turn` breakpoint, for their next decision. It is set before that decision becomes due, so
 * no timeout or vote can overtake it, whatever the speed.
 */

const freshPlay: ManualPlay = { slot: null, choices: [], holdsAll: true };

/** Makes a node withhold its messages, and the cluster wait for its player. */
export async function startPlaying(stores: Stores, player: NodeId): Promise<void> {
  const [control, run] = [requireControl(stores.cluster), getRunId(stores.cluster)];
  await control.byzantine.play(player, freshPlay, run);
  await control.reveal(player, run);
  await holdFor(stores, player, freshPlay);
}

export async function stopPlaying(stores: Stores, players: readonly NodeId[]): Promise<void> {
  const [control, run] = [requireControl(stores.cluster), getRunId(stores.cluster)];
  for (const player of players) await control.byzantine.remove(player, undefined, run);
  await endTurns(stores, players);
}

/** Lets the cluster continue without waiting for these players. */
export async function endTurns(stores: Stores, players: readonly NodeId[], except?: string): Promise<void> {
  for (const { id, player } of listTurns(stores.cluster))
    if (players.includes(player) && id !== except)
      await requireControl(stores.cluster).breakpoints.remove(id);
}

/** Sends one phase's messages. The other replicas send theirs once every player has done so. */
export function sendChoices(stores: Stores, { player, play, slot }: Turn, chosen: readonly ManualChoice[]) {
  return replacePlay(stores, player, { ...play, slot, choices: [...play.choices, ...chosen] });
}

/** Moves the players on to the next sequence number. */
export async function playNextRequest(stores: Stores, turns: readonly Turn[]): Promise<void> {
  for (const { player } of turns) await replacePlay(stores, player, freshPlay);
}

/** Moves the players on to their VIEW-CHANGE. The timers wait until they have chosen it. */
export async function playNextView(stores: Stores, turns: readonly Turn[]): Promise<void> {
  const { view } = readTable(stores);
  for (const { player, slot } of turns) {
    // After a rejected NEW-VIEW, the others are in the next view already.
    const next = slot && { ...slot, epoch: slot.epoch < view ? view : view + 1 };
    await replacePlay(stores, player, { ...freshPlay, slot: next });
  }
}

/** Returns the values that give a player two pending requests. */
export function listMissingValues({ room }: Stores<'room'>, table: Table, player: NodeId): readonly string[] {
  const pending = listRivals(table, player).map(({ value }) => value);
  const { pizza, tea } = exampleValues.value;
  return [...new Set([...getPresets(room).values, pizza, tea])]
    .filter((value) => !pending.includes(value))
    .slice(0, 2 - pending.length);
}

/** Submits the missing values through different clients, without waiting for their results. */
export async function submitValues(stores: Stores, { player, play }: Turn): Promise<void> {
  const { cluster, commands, roster } = stores;
  await holdFor(stores, player, play);
  const table = readTable(stores);
  const tolerated = Math.floor((table.voters.length - 1) / 3);
  // A client sends its next request only after f + 1 replies to the previous one.
  const isBusy = (node: NodeId): boolean =>
    listLatestRequests(table).some(
      ({ client, digest }) => client === node && listExecutions(table, digest).length <= tolerated,
    );
  const rank = (node: NodeId): number =>
    isBusy(node) ? 2 : node === player || roster.tab(node)?.holder ? 0 : 1;
  const clients = table.up.toSorted((a, b) => rank(a) - rank(b));
  resumeForValue(stores);
  for (const [i, value] of listMissingValues(stores, table, player).entries())
    commands.actInBackground(() =>
      requireControl(cluster)
        .broadcast(clients[i] ?? player, value, getRunId(cluster))
        .catch((error: unknown) => {
          // The request may outlast its client's deadline, node or run, and the logs show what became of it.
          if (!(error instanceof QuorateError && lateErrors.includes(error.code))) throw error;
        }),
    );
}

const lateErrors: readonly QuorateError['code'][] = ['timeout', 'crashed', 'stopped', 'unreachable'];

async function replacePlay(stores: Stores, player: NodeId, play: ManualPlay): Promise<void> {
  await requireControl(stores.cluster).byzantine.play(player, play, getRunId(stores.cluster));
  await holdFor(stores, player, play);
}

/** Moves a player's breakpoint to their next decision. */
async function holdFor(stores: Stores, player: NodeId, play: ManualPlay): Promise<void> {
  const table = readTable(stores);
  const { step, epoch, sequence } = findTurn(table, player, play);
  const kinds = step === 'result' ? [] : manualPhases.slice(step === 'Commit' ? 2 : 1);
  const on = {
    event: 'turn',
    player,
    epoch: step === 'ViewChange' ? table.view : epoch,
    sequence,
    kinds,
  } as const;
  const { breakpoints } = requireControl(stores.cluster);
  await endTurns(stores, [player], await breakpoints.add({ action: 'hold', on }, getRunId(stores.cluster)));
}
