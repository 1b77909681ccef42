import type { NodeId } from '@quorate/protocols/core';
import type { ContestedSlot, ManualChoice, ManualPlay } from '@quorate/runtime/faults';
import type { Stores } from '../../stores/index.js';
import { findChosenRequest } from './players.js';
import { findReport, getPrimary, type KnownRequest, listExecutions, type Table } from './table.js';

export type Phase = ManualChoice['phase'];

/** A player's steps, in order. In `timers`, the player has sent a VIEW-CHANGE and the next view has not started. */
const steps = [
  'submit',
  'ViewChange',
  'timers',
  'NewView',
  'PrePrepare',
  'Prepare',
  'Commit',
  'result',
] as const;

/** What a player does next. */
export type Turn = {
  readonly player: NodeId;
  readonly play: ManualPlay;
  readonly epoch: number;
  readonly sequence: number;
} & (
  | { readonly step: 'submit'; readonly slot: null }
  | { readonly step: Exclude<(typeof steps)[number], 'submit'>; readonly slot: ContestedSlot }
);

/** Returns the turns of the running nodes that this page plays, starting with the one that the others wait for. */
export function listOwnTurns({ cluster }: Stores<'cluster'>, table: Table): readonly Turn[] {
  return cluster.byzantineNodes.value
    .flatMap(({ node, play, canEnd }) =>
      play?.holdsAll && canEnd && table.up.includes(node) ? findTurn(table, node, play) : [],
    )
    .sort(
      (a, b) => a.epoch - b.epoch || a.sequence - b.sequence || steps.indexOf(a.step) - steps.indexOf(b.step),
    );
}

export function findTurn(table: Table, player: NodeId, play: ManualPlay): Turn {
  const slot = play.slot ?? findFreshSlot(table, player);
  if (slot === null)
    return { player, play, step: 'submit', slot, epoch: table.view, sequence: table.nextSequence };
  const { epoch, sequence } = slot;
  const isChosen = (phase: Phase): boolean => play.choices.some((each) => each.phase === phase);
  const hasStarted = table.view === epoch && (table.hasViewStarted || getPrimary(table, epoch) === player);
  const open = listPhases(table, player, play, epoch).find((phase) => !isChosen(phase)) ?? 'result';
  const step =
    table.view > epoch ? 'result' : hasStarted ? open : isChosen('ViewChange') ? 'timers' : 'ViewChange';
  return { player, play, step, slot, epoch, sequence };
}

/** Returns the phases of a view in which a player has something to choose. */
export function listPhases(
  table: Table,
  player: NodeId,
  { choices }: ManualPlay,
  view: number,
): readonly Phase[] {
  const last = table.hasCommitPhase ? (['Commit'] as const) : [];
  if (getPrimary(table, view) !== player) return ['Prepare', ...last];
  const proposals = choices.filter(({ phase }) => phase === 'NewView' || phase === 'PrePrepare');
  const first =
    proposals[0]?.phase ?? (table.view === view && table.hasViewStarted ? 'PrePrepare' : 'NewView');
  const isSilent = proposals.length > 0 && proposals.every(({ request }) => request === null);
  return isSilent ? [first] : [first, ...last];
}

/** Returns the next sequence number with two pending requests for it, or null if the player's node lacks two. */
function findFreshSlot(table: Table, player: NodeId): ContestedSlot | null {
  const [first, second] = listRivals(table, player).sort((a, b) => a.value.localeCompare(b.value, 'en'));
  if (first === undefined || second === undefined) return null;
  return { epoch: table.view, sequence: table.nextSequence, digests: [first.digest, second.digest] };
}

/**
 * Returns up to two pending requests with different values. It prefers those that have been proposed for the next
 * sequence number, so that a backup votes on the requests that its primary has chosen.
 */
export function listRivals(table: Table, player: NodeId): KnownRequest[] {
  const position = { epoch: table.view, sequence: table.nextSequence };
  const proposed = table.voters.flatMap((node) =>
    table.byzantine.includes(node) ? [] : (findReport(table, node, position)?.digest ?? []),
  );
  const isProposed = ({ digest }: KnownRequest) => Number(proposed.some((each) => digest.startsWith(each)));
  return listLatestRequests(table)
    .filter(({ digest }) => listExecutions(table, digest).length === 0)
    .filter(({ digest }) => table.requests.some((each) => each.digest === digest && each.knownAt === player))
    .sort((a, b) => isProposed(b) - isProposed(a))
    .filter(({ value }, i, all) => all.findIndex((each) => each.value === value) === i)
    .slice(0, 2);
}

/** Returns the latest request of each client, newest first. A client has only one in flight. */
export function listLatestRequests({ requests }: Table): readonly KnownRequest[] {
  return requests
    .filter(({ digest }, i) => requests.findIndex((each) => each.digest === digest) === i)
    .reverse()
    .filter(({ client }, i, all) => all.findIndex((each) => each.client === client) === i);
}

/** Returns the replicas for which a player chooses. A partner needs no proposal or vote, because it chooses its own. */
export function listRecipients(table: Table, { player, step }: Turn): readonly NodeId[] {
  const others = table.voters.filter((node) => node !== player);
  const correct = others.filter((node) => !table.players.includes(node));
  return step === 'ViewChange' || correct.length === 0 ? others : correct;
}

/** Returns the choice that a row starts with: the player's own earlier one, or else what the protocol would send. */
export function suggestRequest(table: Table, turn: Turn, to: NodeId): ManualChoice['request'] {
  const { step, slot, player, play } = turn;
  if (step === 'ViewChange') return 'report';
  const findAccepted = (node: NodeId, epoch = turn.epoch): 0 | 1 | null => {
    const digest = findReport(table, node, { ...turn, epoch })?.digest;
    return ([0, 1] as const).find((i) => digest !== undefined && slot?.digests[i].startsWith(digest)) ?? null;
  };
  if (step === 'Prepare') return findAccepted(player) ?? findAccepted(to);
  if (step === 'NewView') return findAccepted(to, turn.epoch - 1) ?? 0;
  if (step === 'PrePrepare') return findAccepted(to) ?? 0;
  return findChosenRequest(play, listPhases(table, player, play, turn.epoch)[0] ?? 'Prepare', to);
}

/** Returns the other players whose choices hold up this one's messages or the timers that it waits for. */
export function listAwaitedPlayers(
  { turns }: Table,
  { player, step, epoch, sequence }: Turn,
): readonly NodeId[] {
  const awaited = turns.filter((other) =>
    step === 'timers'
      ? other.epoch < epoch
      : step === 'result' && other.epoch === epoch && other.sequence <= sequence && other.kinds.length > 0,
  );
  return [...new Set(awaited.map((other) => other.player))].filter((node) => node !== player);
}
