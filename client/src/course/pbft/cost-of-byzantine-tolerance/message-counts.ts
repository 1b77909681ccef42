import type { MessageDisplayInfo } from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';

/** The messages that the nodes exchanged for one command under each protocol. */
export type Costs = { readonly raft: number; readonly pbft: number };

/** Returns whether a Raft or PBFT message carries, acknowledges or votes for the run's first command. */
export function concernsFirstCommand({ entries, summary }: MessageDisplayInfo): boolean {
  return (
    (entries > 0 && summary['prevLogIndex'] === 0) || summary['matchIndex'] === 1 || summary['sequence'] === 1
  );
}

/** Counts the messages between the nodes for the run's first command, without retransmissions. */
export function countMessages(events: readonly TraceEvent[]): number {
  return new Set(
    events.flatMap((event) =>
      event.type === 'sent' && concernsFirstCommand(event.info)
        ? `${event.node} ${event.to} ${event.info.kind}`
        : [],
    ),
  ).size;
}
