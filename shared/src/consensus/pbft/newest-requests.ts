import { type LatestExecutedRequest, maxTrackedClients, type Request } from './messages.js';

/**
 * Records a request as its client's latest and returns true, or returns false if a newer request of that
 * client has been executed. The client no longer waits for a stale request (section 4.1), but a replica could
 * have it ordered again, and a replayed `openSession` would end a newer session. The result depends only on
 * executed requests, so all replicas agree.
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
