import { and } from './names.en.js';
import { num } from './sentence.js';

/** Where nodes hold different things, and who waits because of it, in English. */
export const apartEn = {
  /** Said of a log: from this entry on the stores differ. */
  entry: (index: number, who: readonly string[]) =>
    `After entry ${num(index)} the store at ${and(who)} is another.`,
  batch: (sequence: number, who: readonly string[]) =>
    `At number ${num(sequence)} ${and(who)} ${who.length === 1 ? 'has' : 'have'} another request.`,
  diverged: (sequence: number) => `Replicas differ at sequence number ${num(sequence)}.`,
  entryHere: 'the store after it is not what most nodes have',
  batchHere: 'differs from other replicas here',
  lacks: (who: string, sequence: number) =>
    `${who} lacks number ${num(sequence)}, and waits for the next checkpoint or view.`,
  youLack: (sequence: number) =>
    `You lack number ${num(sequence)}, and wait for the next checkpoint or view.`,
  leftAlone: (who: readonly string[]) =>
    `${and(who)} gave up on the primary alone, and can’t go back: the next change of primary takes ${who.length === 1 ? 'it' : 'them'} in again.`,
  youLeftAlone: (primary: string) =>
    `The others stay with ${primary}. You take part again as soon as the primary changes.`,
  lacksShort: (sequence: number) => `lacks ${num(sequence)}`,
};
