import type { NodeId } from '@quorate/shared/core';
import type { RoomDocuments } from '../replication/room-documents.js';
import type { Reachability } from '../tabs/reachability.js';

/** Many tabs that join within this interval share one broadcast. */
const minIntervalMs = 400;
/**
 * The summaries per second that a whole large room may broadcast, because every tab verifies each of them.
 * Non-voters have summaries only under protocols in which every tab runs a server.
 */
const roomRates = { urgent: 12.5, routineByNonVoters: 4 } as const;
/** Pages that show the run get its progress from the traces, so these summaries need not compete with commands. */
const routineByVoterMs = { normal: 2_500, overloaded: 5_000 } as const;

type SummaryContext = {
  readonly self: NodeId;
  readonly document: Pick<RoomDocuments, 'ownRun'>;
  readonly reachability: Pick<Reachability, 'isLargeRoom' | 'tabCount' | 'slowdown'>;
};

/**
 * Returns the minimum intervals, in real ms, between this node's summaries. A summary is urgent if it reports a
 * change of leadership, and routine if it reports progress or is a repeat.
 */
export function getSummaryIntervals({ self, document, reachability }: SummaryContext): {
  urgentMs: number;
  routineMs: number;
} {
  if (!reachability.isLargeRoom) return { urgentMs: minIntervalMs, routineMs: 0 };
  const servers = document.ownRun?.servers ?? [];
  const share = (rate: number, senders: number): number => Math.max(minIntervalMs, (1_000 * senders) / rate);
  if (servers.includes(self))
    return {
      urgentMs: share(roomRates.urgent, servers.length),
      routineMs: reachability.slowdown > 1 ? routineByVoterMs.overloaded : routineByVoterMs.normal,
    };
  return {
    urgentMs: share(roomRates.urgent, reachability.tabCount),
    routineMs: share(roomRates.routineByNonVoters, reachability.tabCount),
  };
}
