import type { NodeId } from '@quorate/shared/core';
import { findRequest, type SlotHistory } from '../../../workbench/byzantine/manual/slot-messages.js';

/** Returns the replicas that could have the secret role. With two players, one is known to be the primary. */
export function listCandidates(
  replicas: readonly NodeId[],
  observer: NodeId,
  playerCount: number,
): readonly NodeId[] {
  return replicas.slice(playerCount - 1).filter((node) => node !== observer);
}

/**
 * Returns the candidates that a correct replica cannot rule out from the messages that it has received. An absent
 * message rules out nobody, because the network could have delayed it.
 */
export function listSuspects(history: SlotHistory, observer: NodeId, playerCount: number): readonly NodeId[] {
  const known = history.replicas.slice(0, playerCount - 1);
  return listCandidates(history.replicas, observer, playerCount).filter((candidate) =>
    couldOthersBeCorrect(history, observer, [...known, candidate]),
  );
}

function couldOthersBeCorrect(history: SlotHistory, observer: NodeId, byzantine: readonly NodeId[]): boolean {
  const [primary = '', ...backups] = history.replicas;
  const received = history.messages.filter(({ from, to }) => to === observer && !byzantine.includes(from));
  // Under a correct primary, every correct replica votes for the same request.
  if (!byzantine.includes(primary)) return new Set(received.map(({ request }) => request)).size <= 1;
  // A correct backup sends a COMMIT only for the request of its own PREPARE and of one other backup's.
  return received.every(({ phase, from, request }) => {
    const supporters = backups.filter(
      (node) =>
        byzantine.includes(node) || (findRequest(history, 'Prepare', node, observer) ?? request) === request,
    );
    return phase !== 'Commit' || (supporters.includes(from) && supporters.length >= 2);
  });
}
