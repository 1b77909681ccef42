import { summarizeNames } from '../ui/text/names.en.js';
import { formatNumber, pluralize } from '../ui/text/sentence.js';

/**
 * English text for replicas whose state has diverged, and for replicas that are waiting to rejoin the others.
 */
export const divergenceEn = {
  /** Reports the log index at which the replicas' states first differ. */
  entry: (index: number, who: readonly string[]) =>
    `After entry ${formatNumber(index)}, the store differs on ${summarizeNames(who)}.`,
  batch: (sequence: number, who: readonly string[]) =>
    `At sequence number ${formatNumber(sequence)}, ${summarizeNames(who)} ${pluralize(who.length, 'has', 'have')} a different request.`,
  diverged: (sequence: number) => `Replicas differ at sequence number ${formatNumber(sequence)}.`,
  entryHere: 'the store differs from the majority’s after this entry',
  batchHere: 'differs from other replicas here',
  lacks: (who: string, sequence: number) =>
    `${who} is missing sequence number ${formatNumber(sequence)} and waits for the next checkpoint or view change.`,
  youLack: (sequence: number) =>
    `You are missing sequence number ${formatNumber(sequence)} until the next checkpoint or view change.`,
  loneViewChange: (who: readonly string[]) =>
    `${summarizeNames(who)} started a view change without a quorum, and can’t rejoin until the primary changes.`,
  ownLoneViewChange: (primary: string) =>
    `The others still follow ${primary}. You rejoin at the next view change.`,
  lacksShort: (sequence: number) => `missing ${formatNumber(sequence)}`,
};
