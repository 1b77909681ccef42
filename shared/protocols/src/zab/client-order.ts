import { decodeLogCommand, maxSessions } from '../commands/index.js';
import type { ClientRequest } from '../common/client/index.js';
import type { NodeId } from '../core/index.js';
import type { LeadingRole, ProposedSequence } from './state.js';

/*
 * The leader's part of FIFO client order. It proposes a write only if it has proposed the session's previous write, or
 * if the client no longer waits for any earlier one. Primary order then keeps the writes in order across leader changes.
 * A late copy of an abandoned write is harmless, because the store ignores sequence numbers below `firstUnanswered`.
 */

/** Separates the requests that the leader may accept from the writes that have overtaken an earlier write. */
export function splitByClientOrder(
  { proposedSequences }: LeadingRole,
  client: NodeId,
  requests: readonly ClientRequest[],
): { readonly inOrder: readonly ClientRequest[]; readonly early: readonly ClientRequest[] } {
  const inOrder: ClientRequest[] = [];
  const early: ClientRequest[] = [];
  let last = proposedSequences.find((each) => each.client === client);
  for (const request of requests) {
    const command = request.mode === 'read' ? null : decodeLogCommand(request.body);
    if (command === null) inOrder.push(request);
    else if (command.sequence > Math.max(command.firstUnanswered, getSequence(last, command.session) + 1))
      early.push(request);
    else {
      inOrder.push(request);
      last = advance(last, command);
    }
  }
  return { inOrder, early };
}

/** Records that the leader has proposed a write, so that it accepts the session's next one. */
export function recordProposedSequence({ proposedSequences }: LeadingRole, body: Uint8Array): void {
  const command = decodeLogCommand(body);
  if (command === null) return;
  const at = proposedSequences.findIndex(({ client }) => client === command.client);
  if (at >= 0) proposedSequences[at] = advance(proposedSequences[at], command);
  else proposedSequences.push(advance(undefined, command));
  // Dropping a record is safe: its client resends from its first unanswered write, as it does for a new leader.
  if (proposedSequences.length > maxSessions) proposedSequences.shift();
}

function getSequence(last: ProposedSequence | undefined, session: number): number {
  return last?.session === session ? last.sequence : 0;
}

function advance(
  last: ProposedSequence | undefined,
  { client, session, sequence }: ProposedSequence,
): ProposedSequence {
  return { client, session, sequence: Math.max(sequence, getSequence(last, session)) };
}
