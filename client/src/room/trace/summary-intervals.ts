import type { NodeId } from '@quorate/shared/core';
import type { RoomDocuments } from '../document/room-documents.js';
import type { Reachability } from '../tabs/reachability.js';

/** Many tabs that join within this interval share one broadcast. */
const minIntervalMs = 400;
/**
 * The summaries per second that a whole large room may broadcast, because every tab verifies each of them.
 * Non-voters have summaries only under protocols in which every tab runs a server.
 */
const roomRates = { voters: 12.5, nonVoters: 12.5, repeatedByNonVoters: 4 } as const;

type SummaryContext = {
  readonly self: NodeId;
  readonly document: Pick<RoomDocuments, 'ownRun'>;
  readonly reachability: Pick<Reachability, 'isLargeRoom' | 'tabCount'>;
};

/** Returns the minimum intervals, in real ms, between this node's summaries and between repeats of an unchanged one. */
export function getSummaryIntervals({ self, document, reachability }: SummaryContext): {
  changeMs: number;
  repeatMs: number;
} {
  if (!reachability.isLargeRoom) return { changeMs: minIntervalMs, repeatMs: 0 };
  const share = (rate: number, senders: number): number => Math.max(minIntervalMs, (1_000 * senders) / rate);
  const servers = document.ownRun?.servers ?? [];
  if (servers.includes(self)) return { changeMs: share(roomRates.voters, servers.length), repeatMs: 0 };
  return {
    changeMs: share(roomRates.nonVoters, reachability.tabCount),
    repeatMs: share(roomRates.repeatedByNonVoters, reachability.tabCount),
  };
}
