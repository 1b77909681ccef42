import type { ClientMessage, ClientRequests } from '../src/common/client/index.js';
import type { AdminAction } from '../src/core/index.js';

/** The header of a message that client `z` sends directly to a server. */
const fromClient = { client: 'z', hops: 0, configuration: { term: 0, index: 0 } } as const;

/** Builds a message in which client `z` sends the given requests. */
export function makeClientMessage(requests: ClientRequests['requests']): ClientRequests {
  return { type: 'clientRequests', ...fromClient, requests };
}

/** Builds a message in which client `z` asks to change the voters or the leader. */
export function makeControlRequest(
  request: number,
  action: AdminAction,
): Extract<ClientMessage, { type: 'controlRequest' }> {
  return { type: 'controlRequest', ...fromClient, request, action };
}

/**
 * Returns copies of a message that a parser must reject, each with an extra, missing or wrongly typed field.
 */
export function createMalformedMessages(message: object): readonly object[] {
  const fields = Object.keys(message).filter((field) => field !== 'type');
  return [
    { ...message, more: 1 },
    ...fields.map((field) => ({ ...message, [field]: undefined })),
    ...fields.map((field) => ({ ...message, [field]: {} })),
  ];
}
