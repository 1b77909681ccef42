import { corruptBytes, type RandomState } from '../../../core/index.js';
import type { ClientResponses } from './messages.js';

/** Corrupts the result of each successful response, as a Byzantine server would. Statuses are unchanged. */
export function corruptResponses(message: ClientResponses, random: RandomState): ClientResponses {
  const responses = message.responses.map((response) =>
    response.status === 'ok' ? { ...response, result: corruptBytes(response.result, random) } : response,
  );
  return { ...message, responses };
}
