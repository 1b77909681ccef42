import { type NodeId, note } from '../../core/index.js';
import { isOwnCommand } from '../../store/index.js';
import { type ReadMessage, readsPerClientMax } from './messages.js';
import { type Step, sendToClient } from './step.js';

/** Reads that wait for the store; beyond, a client has its read ordered like a write. */
const readsMax = 1_024;

/**
 * 5.1.3: a read is answered from this replica's own store, which holds committed requests only. A quorum of equal answers
 * shares an honest replica with the quorum that has answered any write, so none is older than that.
 */
export function onRead(step: Step, client: NodeId, { number, operation }: ReadMessage): void {
  const { state } = step;
  if (!isOwnCommand(client, operation, false)) return;
  // A store that has gone back, by a restart or a view change, would deny a write that it has answered: ordering the read still works.
  const isBehind = state.installing !== null || state.handed < state.readsFrom;
  if (!state.options.readOnlyOptimisation || isBehind) return;
  const ofClient = state.reads.filter((read) => read.client === client).length;
  if (state.reads.length >= readsMax || ofClient >= readsPerClientMax)
    return note(step, 'read-refused', { client, number });
  const query = state.nextQuery++;
  // The read waits until tentative answers have committed: it has to show what they said (5.1.3).
  const atIndex = state.handedIndex + (state.tentative?.entries ?? 0);
  state.reads.push({ query, client, number });
  step.effects.push({ type: 'query', query, operation, atIndex });
}

export function onQueried(step: Step, query: number, result: Uint8Array): void {
  const { reads, view } = step.state;
  const at = reads.findIndex((read) => read.query === query);
  const [read] = at < 0 ? [] : reads.splice(at, 1);
  if (read === undefined) return;
  sendToClient(step, read.client, { type: 'readReply', view, number: read.number, result });
}
