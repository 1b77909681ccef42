import type { SequenceNumberProgress } from '@quorate/shared/core';
import type { ViewState } from '../../model/view-state/state.js';
import { countMissingEvents } from '../../model/view-state/trace-counts.js';
import { redact } from '../../ui/redaction/redact.js';
import { sequencesText } from './text.js';

const shownDigestLength = 4;

type State = Pick<ViewState, 'narration' | 'tallies'>;
type Batch = Pick<SequenceNumberProgress, 'digest' | 'isNull' | 'isLearned'>;

/**
 * Returns a short label for a PBFT batch: its commands, or a word for a null request or a client session
 * request. Returns the start of the digest if this tab may have missed the proposal's trace event.
 */
export function describeBatch(state: State, batch: Batch): string {
  const text = sequencesText.value;
  if (batch.isNull) return text.isNull;
  const proposal = findProposal(state, batch);
  if (proposal !== undefined) return proposal.commands.map((command) => redact(command.text)).join(', ');
  return isSessionBatch(state, batch) ? text.session : batch.digest.slice(0, shownDigestLength);
}

/** Returns whether a batch only maintains client sessions. Replicas trace every other proposal that they accept. */
export function isSessionBatch(state: State, batch: Batch): boolean {
  if (batch.isNull || batch.isLearned) return false;
  return findProposal(state, batch) === undefined && countMissingEvents(state.tallies).events === 0;
}

function findProposal({ narration }: State, { digest }: Batch) {
  return [...narration.proposals.values()].find((each) => each.digest === digest);
}
