import { findLatestLedEpoch } from '../../cluster/state/narration/current-state.js';
import type { Narration } from '../../cluster/state/narration/narration-state.js';
import type { CommandInVoting } from '../common/log/headline-rules.js';

/**
 * Returns the PREPARE count of each PBFT command that no running replica has executed yet, ordered by
 * sequence number. If proposals conflict, the one with the most PREPARE messages is used. If replicas report different
 * counts, the lowest is used.
 */
export function computePbftPrepareProgress(narration: Narration): readonly CommandInVoting[] {
  const { proposals, members } = narration;
  const view = findLatestLedEpoch(narration);
  const shown = [...members.values()].flatMap(({ isUp, observation }) =>
    isUp && observation?.slots !== undefined ? [observation.slots] : [],
  );
  const executed = Math.max(0, ...shown.map((slots) => slots.executed));
  const found = new Map<number, CommandInVoting>();
  for (const { sequence, epoch, digest, commands, seenMs } of proposals.values()) {
    const [command] = commands;
    // A deposed primary's proposal will get no more votes.
    if (command === undefined || sequence <= executed || epoch < view) continue;
    const slots = shown.flatMap((each) =>
      each.shown.filter((slot) => slot.sequence === sequence && slot.digest === digest),
    );
    const votes = slots.length === 0 ? 0 : Math.min(...slots.map(({ prepares }) => prepares));
    if (votes > (found.get(sequence)?.votes ?? 0)) found.set(sequence, { command, votes, seenMs });
  }
  return [...found].sort(([a], [b]) => a - b).map(([, progress]) => progress);
}
