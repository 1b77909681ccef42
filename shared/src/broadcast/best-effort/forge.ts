import type { Forgery } from '../../core/index.js';
import { forgeCarried } from '../common/forge.js';
import type { BestEffortMessage } from './messages.js';

/**
 * The message mutator for best-effort broadcast. Receivers do not relay, so equivocation is never repaired.
 * Acknowledgements are not mutated, because a false one only harms its sender. Impersonation is impossible,
 * because messages do not name their origin.
 */
export const forgery: Forgery<BestEffortMessage> = {
  wordOf: ({ type }) => ({ kind: type === 'broadcast' ? 'proposal' : 'other', leader: null }),
  learn: () => undefined,
  forge: (message, lie, { random }) =>
    message.type === 'broadcast' ? forgeCarried(message, lie, random) : null,
  agree: () => [],
  impersonate: () => null,
};
