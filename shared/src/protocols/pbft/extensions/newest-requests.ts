import { type LatestExecutedRequest, maxTrackedClients, type Request } from '../messages.js';

/**
 * Records a request as its client's latest and returns true. Returns false instead if a newer request from
 * that client has been executed (section 4.1).
 *
 * A stale request must not run. For example, a replayed `openSession` would end the client's current session.
 */
export function recordRequestIfNotStale(
  newest: LatestExecutedRequest[],
  { signer: client, body }: Request,
): boolean {
  const at = newest.findIndex((each) => each.client === client);
  if (body.number < (newest[at]?.number ?? 0)) return false;
  if (at >= 0) newest.splice(at, 1);
  newest.push({ client, number: body.number });
  if (newest.length > maxTrackedClients) newest.shift();
  return true;
}
