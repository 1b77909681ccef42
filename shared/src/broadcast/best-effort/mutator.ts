import type { MessageMutator } from '../../core/index.js';
import { mutateBroadcast } from '../common/mutate-payload.js';
import type { BestEffortMessage } from './messages.js';

/**
 * The message mutator for best-effort broadcast. Receivers do not relay, so equivocation is never repaired.
 * Acknowledgements are not mutated, because a false one only harms its sender. Impersonation is impossible,
 * because messages do not name their origin.
 */
export const bestEffortMutator: MessageMutator<BestEffortMessage> = {
  classify: ({ type }) => ({ kind: type === 'broadcast' ? 'proposal' : 'other', leader: null }),
  recordProposal: () => undefined,
  mutate: (message, mutation, { random }) =>
    message.type === 'broadcast' ? mutateBroadcast(message, mutation, random) : null,
  voteFor: () => [],
  impersonate: () => null,
};
