import type { MultiPaxosMessage, SlotValue } from '@quorate/protocols/multi-paxos/messages.js';
import type { MessageMutator } from '../faults/index.js';

/**
 * Mutates Multi-Paxos messages for a Byzantine node. Nothing is signed, so one node can violate safety by
 * proposing two values in a slot.
 */
export const multiPaxosMutator = {
  equivocate: (message) =>
    message.type === 'accept' ? { ...message, values: reorderValues(message.values) } : null,
} satisfies MessageMutator<MultiPaxosMessage>;

/**
 * Returns the conflicting values that a Byzantine leader sends to some acceptors. It reverses a batch, and
 * replaces a single value with a no-op.
 */
function reorderValues(values: readonly SlotValue[]): readonly SlotValue[] {
  return values.length > 1 ? values.toReversed() : [null];
}
