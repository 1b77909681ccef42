import type { Epoch } from '@quorate/shared/core';
import type { SubmittedCommand } from '../../cluster/state/narration/command-entry.js';
import type { Narration } from '../../cluster/state/narration/narration-state.js';

/**
 * A PBFT command in the prepare phase, with the number of PREPARE messages collected for it. Replicas may
 * report different numbers, and `votes` is the lowest.
 */
type PbftPrepareProgress = {
  readonly command: SubmittedCommand;
  readonly epoch: Epoch;
  readonly votes: number;
  readonly seenMs: number;
};

/**
 * Returns the PREPARE count of each PBFT command that no running replica has executed yet, ordered by
 * sequence number. If proposals conflict, the one with the most PREPARE messages is used.
 */
export function computePbftPrepareProgress({
  proposals,
  members,
}: Narration): readonly PbftPrepareProgress[] {
  const shown = [...members.values()].flatMap(({ isUp, observation }) =>
    isUp && observation?.slots !== undefined ? [observation.slots] : [],
  );
  const executed = Math.max(0, ...shown.map((slots) => slots.executed));
  const found = new Map<number, PbftPrepareProgress>();
  for (const { sequence, digest, epoch, commands, seenMs } of proposals.values()) {
    const [command] = commands;
    if (command === undefined || sequence <= executed) continue;
    const slots = shown.flatMap((each) =>
      each.shown.filter((slot) => slot.sequence === sequence && slot.digest === digest),
    );
    const votes = slots.length === 0 ? 0 : Math.min(...slots.map(({ prepares }) => prepares));
    if (votes > (found.get(sequence)?.votes ?? 0)) found.set(sequence, { command, epoch, votes, seenMs });
  }
  return [...found].sort(([a], [b]) => a - b).map(([, progress]) => progress);
}
