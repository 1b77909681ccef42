import type { Index, NodeId, WriteId, WritingStepContext } from '../../core/index.js';
import { type CommittedEntry, commitEntries, writeEntry, writeHardState } from '../log/index.js';
import { append, type Transaction } from './history.js';
import type { ZabMessage } from './messages.js';
import type { Epochs, ZabState } from './state.js';

export type Step = WritingStepContext<ZabState, ZabMessage>;

export const voteTimer = 'vote';
export const settleTimer = 'settle';
export const tickTimer = 'tick';

export function send(step: Step, to: NodeId, message: ZabMessage): void {
  step.effects.push({ type: 'send', to, message });
}

export const epochsKey = 'epochs';

export function writeEpochs(step: Step, epochs: Epochs): void {
  step.state.epochs = epochs;
  writeHardState(step, epochsKey, epochs);
}

/**
 * Appends transactions to the in-memory history and adds them to this step's write. Returns the write's id,
 * or 0 if there are none.
 */
export function appendTransactions(step: Step, transactions: readonly Transaction[]): WriteId {
  let write = 0;
  for (const transaction of transactions)
    write = writeEntry(step, append(step.state.history, transaction), transaction);
  return write;
}

export function commitUpTo(step: Step, index: Index): void {
  const read = ({ zxid, command }: Transaction): CommittedEntry => ({ epoch: zxid.epoch, command });
  commitEntries(step, step.state.history, index, read);
}
