import type { NodeId } from '@quorate/protocols/core';
import { type ManualPhase, manualPhases } from '@quorate/runtime/faults';
import { without } from '../../../activities/stage/nodes.js';
import { findRequest, listSenders, type RequestIndex, type SlotHistory } from './slot/slot-messages.js';

/** Returns the request that a correct replica sends to everyone in a phase, given the messages that it has received. */
export function findCorrectVote(history: SlotHistory, node: NodeId, phase: ManualPhase): RequestIndex | null {
  if (!listSenders(history.replicas, phase).includes(node)) return null;
  const proposal = findRequest(history, 'PrePrepare', history.replicas[0] ?? '', node);
  return phase !== 'Commit' || countVotes(history, node, 'Prepare', proposal) >= 2 ? proposal : null;
}

/** Returns what follows from the messages of colluders who include the primary, if no message is lost. */
export function predictHistory(history: SlotHistory, players: readonly NodeId[]): SlotHistory {
  const { replicas } = history;
  const messages = history.messages.filter(({ from }) => players.includes(from));
  const predicted = { ...history, messages };
  for (const phase of manualPhases)
    for (const from of without(replicas, ...players)) {
      const request = findCorrectVote(predicted, from, phase);
      if (request !== null) messages.push(...replicas.map((to) => ({ phase, from, to, request })));
    }
  const executed = replicas.map((node) => {
    const request = findCorrectVote(predicted, node, 'Commit');
    return countVotes(predicted, node, 'Commit', request) >= 3 ? request : null;
  });
  return { ...predicted, executed };
}

/** Counts the votes for a request at a replica that votes for it too. */
function countVotes(
  history: SlotHistory,
  node: NodeId,
  phase: ManualPhase,
  request: RequestIndex | null,
): number {
  return listSenders(history.replicas, phase).filter(
    (from) => from === node || findRequest(history, phase, from, node) === request,
  ).length;
}
