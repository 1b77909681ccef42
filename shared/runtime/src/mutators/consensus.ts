import type { PaxosMessage } from '@quorate/protocols/paxos/messages.js';
import { flipLastBit, type MessageMutator } from '../faults/index.js';

/**
 * Defines how a Byzantine node alters its outgoing Paxos messages. Paxos does not tolerate this: one proposer
 * that sends two values in a ballot can cause both to be learned.
 */
export const paxosMutator = {
  equivocate: (message) =>
    message.type === 'accept' || message.type === 'accepted'
      ? { ...message, value: { ...message.value, payload: flipLastBit(message.value.payload) } }
      : null,
} satisfies MessageMutator<PaxosMessage>;
