import { and } from './names.en.js';
import { num, plural } from './sentence.js';

/**
 * English text for replicas whose state has diverged, and for replicas that are waiting to rejoin the others.
 */
export const apartEn = {
  /** Reports the first log index after which the stores differ. */
  entry: (index: number, who: readonly string[]) =>
    `After entry ${num(index)}, the store differs on ${and(who)}.`,
  batch: (sequence: number, who: readonly string[]) =>
    `At sequence number ${num(sequence)}, ${and(who)} ${plural(who.length, 'has', 'have')} a different request.`,
  diverged: (sequence: number) => `Replicas differ at sequence number ${num(sequence)}.`,
  entryHere: 'the store differs from the majority’s after this entry',
  batchHere: 'differs from other replicas here',
  lacks: (who: string, sequence: number) =>
    `${who} is missing sequence number ${num(sequence)} and waits for the next checkpoint or view change.`,
  youLack: (sequence: number) =>
    `You are missing sequence number ${num(sequence)} until the next checkpoint or view change.`,
  leftAlone: (who: readonly string[]) =>
    `${and(who)} started a view change without a quorum, and can’t rejoin until the primary changes.`,
  youLeftAlone: (primary: string) =>
    `The others still follow ${primary}. You rejoin at the next view change.`,
  lacksShort: (sequence: number) => `missing ${num(sequence)}`,
};
