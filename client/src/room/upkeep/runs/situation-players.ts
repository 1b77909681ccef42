import type { NodeId } from '@quorate/protocols/core';
import { QuorateError } from '../../../api/error.js';
import type { Room } from '../../room.js';
import { listSigners, listSpares } from '../../state/index.js';
import { countSpareSlots } from '../spares/registration.js';
import { listLinkedSpares, requestSpares, type SpareShare } from '../spares/request-spares.js';
import { isAtTable, listPeople } from './table-voters.js';

/** The nodes of a situation, or the voters of a run with a changed quorum. */
type Lines = readonly { readonly isCrashed: boolean }[];
type Candidates = { readonly people: readonly NodeId[]; readonly holders: readonly NodeId[] };

/**
 * Chooses the node that plays each line of a situation, and calls `done` once the spares among them respond. People get
 * the lines that are not crashed first. An absent person gets none, because nobody could see that line's state.
 */
export function gatherPlayers(
  room: Room,
  lines: Lines,
  done: (players: NodeId[] | QuorateError) => void,
): void {
  const { people, holders } = room.document?.group ? listAtTable(room) : listInRoom(room);
  const shares = shareSpares(holders, lines.length - people.length);
  if (room.document?.group && shares.some(({ holder, count }) => count > countSpareSlots(room, holder)))
    return done(new QuorateError('group-too-small', 'Assign this situation, or let students type.'));
  const finish = (error: QuorateError | null): void => {
    const linked = shares.flatMap(({ holder, count }) => listLinkedSpares(room, holder, count));
    // In the order of their slots, the spares alternate between the holders.
    const spares = listSpares(room.document, holders).flatMap(({ node }) =>
      linked.includes(node) ? node : [],
    );
    done(error ?? assignLines(lines, [...people, ...spares]));
  };
  if (shares.length === 0) finish(null);
  else requestSpares(room, shares, finish);
}

function listAtTable(room: Room): Candidates {
  const people = listPeople(room, false).filter((node) => room.isResponding(node));
  const linked = people.filter((node) => isAtTable(room, node));
  // Spares that are registered already can start without a teacher.
  const countHeld = (node: NodeId): number => listSpares(room.document, [node]).length;
  const holders = (linked.length > 0 ? linked : people).toSorted((a, b) => countHeld(b) - countHeld(a));
  return { people, holders };
}

/** Outside a group, only a teacher's tab holds spares, and students get the lines before a teacher does. */
function listInRoom(room: Room): Candidates {
  const signers = listSigners(room.roomVersion);
  const tabs = room
    .info()
    .tabs.filter(({ id, watching, holder }) => !watching && !holder && room.isResponding(id));
  const people = room.reachability
    .inOrderOfJoining(tabs.map(({ id }) => id))
    .toSorted((a, b) => Number(signers.includes(a)) - Number(signers.includes(b)));
  return { people, holders: [room.self] };
}

/** Spreads spares evenly, so that one closed tab takes few nodes with it. */
function shareSpares(holders: readonly NodeId[], total: number): SpareShare[] {
  return holders
    .map((holder, i) => ({ holder, count: Math.ceil((total - i) / holders.length) }))
    .filter(({ count }) => count > 0);
}

function assignLines(nodes: Lines, candidates: readonly NodeId[]): NodeId[] | QuorateError {
  if (candidates.length < nodes.length)
    return new QuorateError('no-spares', `This run needs ${nodes.length} nodes, and too few are present.`);
  const byPriority = nodes.toSorted((a, b) => Number(a.isCrashed) - Number(b.isCrashed));
  return nodes.flatMap((node) => candidates[byPriority.indexOf(node)] ?? []);
}
