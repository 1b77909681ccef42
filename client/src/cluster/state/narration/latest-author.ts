import type { NodeId } from '@quorate/shared/core';
import type { Narration } from './narration-state.js';

/** Returns which of these nodes submitted the newest command, whether or not that has been committed. */
export function findLatestAuthor(
  { committed, uncommitted, proposals }: Narration,
  among: readonly NodeId[],
): NodeId | undefined {
  const proposed = [...proposals.values()].flatMap(({ commands, seenMs }) =>
    commands.map(({ author }) => ({ author, seenMs })),
  );
  const commands = [...committed.values(), ...uncommitted.values(), ...proposed];
  return commands
    .filter(({ author }) => among.includes(author))
    .sort((a, b) => a.seenMs - b.seenMs)
    .at(-1)?.author;
}
