import type { SequenceNumberProgress } from '@quorate/shared/core';
import type { ViewState } from '../../model/view-state/state.js';
import { countMissingEvents } from '../../model/view-state/trace-counts.js';
import { redact } from '../../ui/redaction/redact.js';
import { sequencesText } from './text.js';

const shownDigestLength = 4;

/**
 * Returns a short label for a PBFT batch: its commands, or a word for a null request or a client session
 * request. Returns the start of the digest if this tab may have missed the proposal's trace event.
 */
export function describeBatch(
  { narration, tallies }: Pick<ViewState, 'narration' | 'tallies'>,
  { digest, isNull, isLearned }: Pick<SequenceNumberProgress, 'digest' | 'isNull' | 'isLearned'>,
): string {
  const text = sequencesText.value;
  if (isNull) return text.isNull;
  const proposal = [...narration.proposals.values()].find((each) => each.digest === digest);
  if (proposal !== undefined) return proposal.commands.map((command) => redact(command.text)).join(', ');
  // Replicas trace every proposal that they accept, except those that only maintain a client's session.
  return !isLearned && countMissingEvents(tallies).events === 0
    ? text.session
    : digest.slice(0, shownDigestLength);
}
