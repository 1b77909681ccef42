import type { Proposal } from '../../core/index.js';
import { writtenIn } from '../../store/index.js';
import { decidedLengthMax, proposedToldMax, type TraceBody } from '../../trace/index.js';
import { shortened } from '../../wire/index.js';

/** Maximum number of proposals reported per flush. If more were accepted, the newest are reported. */
const waitingMax = 8;

/** Reports to the trace the commands that this node has accepted but that are not committed yet. */
export class ProposalsTold {
  #waiting: readonly Proposal[] = [];

  image(): readonly Proposal[] {
    return this.#waiting;
  }

  restore(waiting: readonly Proposal[]): void {
    this.#waiting = waiting;
  }

  add(proposals: readonly Proposal[]): void {
    if (proposals.length > 0) this.#waiting = [...this.#waiting, ...proposals].slice(-waitingMax);
  }

  /**
   * Returns `proposed` events for the pending proposals. Skips proposals that contain only commands without
   * text, such as opening a session, but reports empty ones.
   */
  news(): readonly Extract<TraceBody, { type: 'proposed' }>[] {
    const waiting = this.#waiting;
    this.#waiting = [];
    return waiting.flatMap(({ sequence, reign, digest, commands }) => {
      const entries = commands.slice(0, proposedToldMax).flatMap((command) => {
        const written = writtenIn(command);
        if (written === null) return [];
        const { author, text, request } = written;
        return [[author, shortened(text, decidedLengthMax), request] as const];
      });
      if (entries.length === 0 && commands.length > 0) return [];
      return [{ type: 'proposed', sequence, reign, digest, entries }];
    });
  }
}
