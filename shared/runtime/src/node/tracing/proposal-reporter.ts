import { type AcceptedCommandBatch, truncateText } from '@quorate/protocols/core';
import { describeEntry } from '../../store/index.js';
import { maxCommandTextLength, maxProposedCommandsPerEvent, type TraceEventBody } from '../../trace/index.js';

/** Maximum number of proposals reported per flush. If more were accepted, the newest are reported. */
const maxPending = 8;

/** Reports to the trace the commands that this node has accepted but that are not committed yet. */
export class ProposalReporter {
  private waiting: readonly AcceptedCommandBatch[] = [];

  add(proposals: readonly AcceptedCommandBatch[]): void {
    if (proposals.length > 0) this.waiting = [...this.waiting, ...proposals].slice(-maxPending);
  }

  /**
   * Returns a `proposed` trace event for each proposal accepted since the last call. It skips proposals that
   * consist only of internal commands, such as no-ops.
   */
  takeEvents(): readonly Extract<TraceEventBody, { type: 'proposed' }>[] {
    const waiting = this.waiting;
    this.waiting = [];
    return waiting.flatMap(({ sequence, epoch, digest, commands }) => {
      const entries = commands.slice(0, maxProposedCommandsPerEvent).flatMap((command) => {
        const written = describeEntry(command);
        if (written === null) return [];
        const { author, text, request } = written;
        return [[author, truncateText(text, maxCommandTextLength), request] as const];
      });
      if (entries.length === 0 && commands.length > 0) return [];
      return [{ type: 'proposed', sequence, epoch, digest, entries }];
    });
  }
}
