import type { Reign } from '@quorate/shared/core';
import type { Story } from './story.js';
import type { Said } from './word.js';

/**
 * A PBFT command in the prepare phase, with the lowest prepare count that any running replica reports for it.
 * A replica that accepts the command but stays silent is not counted.
 */
export type Agreeing = {
  readonly word: Said;
  readonly reign: Reign;
  readonly agree: number;
  readonly seenMs: number;
};

/**
 * Returns the commands that no running replica has executed yet, ordered by sequence number. For each
 * sequence number, it picks the proposal with the most prepares.
 */
export function agreeingOn({ proposals, members }: Story): readonly Agreeing[] {
  const shown = [...members.values()].flatMap(({ isUp, observation }) =>
    isUp && observation?.slots !== undefined ? [observation.slots] : [],
  );
  const executed = Math.max(0, ...shown.map((slots) => slots.executed));
  const found = new Map<number, Agreeing>();
  for (const { sequence, digest, reign, words, seenMs } of proposals.values()) {
    const [word] = words;
    if (word === undefined || sequence <= executed) continue;
    const slots = shown.flatMap((each) =>
      each.shown.filter((slot) => slot.sequence === sequence && slot.digest === digest),
    );
    const agree = slots.length === 0 ? 0 : Math.min(...slots.map(({ prepares }) => prepares));
    if (agree > (found.get(sequence)?.agree ?? 0)) found.set(sequence, { word, reign, agree, seenMs });
  }
  return [...found].sort(([a], [b]) => a - b).map(([, agreeing]) => agreeing);
}
