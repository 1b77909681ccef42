import { addTraceNote, type NodeId } from '../../../core/index.js';
import { mayClientSubmitCommand } from '../../../store/index.js';
import { maxReadsPerClient, type ReadMessage } from '../messages.js';
import { type PbftStepContext, sendToClient } from '../step.js';

/**
 * Maximum number of read-only requests that may be pending at a replica. Further ones are dropped, and their
 * clients retry them through consensus.
 */
const maxPendingReads = 1_024;

/**
 * Answers a read-only request from this replica's committed state, without consensus (section 5.1). The
 * client waits for a quorum of matching replies, which guarantees that it sees every completed write.
 */
export function onReadOnlyRequest(
  step: PbftStepContext,
  client: NodeId,
  { number, operation }: ReadMessage,
): void {
  const { state } = step;
  if (!mayClientSubmitCommand(client, operation)) return;
  // After a restart or a rollback, the store may lack a write that was already acknowledged. The client can
  // still have the read ordered.
  const isBehind = state.installing !== null || state.lastSubmitted < state.readsFrom;
  if (!state.options.readOnlyOptimisation || isBehind) return;
  const ofClient = state.reads.filter((read) => read.client === client).length;
  if (state.reads.length >= maxPendingReads || ofClient >= maxReadsPerClient)
    return addTraceNote(step, 'read-refused', { client, number });
  const query = state.nextQuery++;
  // The read must reflect tentative replies, so it waits until those requests commit (section 5.1).
  const atIndex = state.submittedIndex + (state.tentative?.entries ?? 0);
  state.reads.push({ query, client, number });
  step.effects.push({ type: 'query', query, operation, atIndex });
}

export function onStoreQueryResult(step: PbftStepContext, query: number, result: Uint8Array): void {
  const { reads, view } = step.state;
  const at = reads.findIndex((read) => read.query === query);
  const [read] = at < 0 ? [] : reads.splice(at, 1);
  if (read === undefined) return;
  sendToClient(step, read.client, { type: 'readReply', view, number: read.number, result });
}
