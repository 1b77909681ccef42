import { leadersOf } from '../headline.js';
import { hasWord } from '../word.js';
import { type Family, nothingMs, placeOf } from './question.js';

/** Poll templates about the result of a read. */
export const reads = {
  /**
   * Offered when a deposed leader with a slow clock still considers its lease valid, and the value that it
   * would read has since changed.
   */
  'what-is-read': {
    offer: ({ story, slow }) => {
      const [, ...stale] = leadersOf(story);
      const reader = stale.find((node) => slow?.has(node));
      const observation = story.members.get(reader ?? '')?.observation ?? null;
      if (reader === undefined || observation?.lease === undefined) return null;
      const written = [...story.decided.values()].sort((a, b) => a.index - b.index);
      const newer = written.findLast((word) => word.path !== undefined);
      const older = written.findLast(
        (word) => word.path === newer?.path && hasWord(observation, word) !== false,
      );
      // If the node has served a read since the change, the screen already shows the answer.
      const hasRead = (story.leaseReads.get(reader) ?? 0) >= (newer?.index ?? 0);
      if (newer?.path === undefined || older === undefined || older.text === newer.text || hasRead)
        return null;
      return {
        about: [reader, newer.path, newer.text, String(newer.index)],
        choices: [older.text, newer.text, 'no-answer'],
      };
    },
    answer: ({ about: [reader = '', , , index], choices }, { story, watchedMs }) => {
      // The node served a stale read.
      if ((story.leaseReads.get(reader) ?? 0) >= Number(index)) return 0;
      const member = story.members.get(reader);
      // The poll no longer applies if the node has caught up or crashed.
      if (member?.isUp !== true || (member.observation?.commitIndex ?? 0) >= Number(index)) return 'none';
      return watchedMs >= nothingMs ? placeOf(choices, 'no-answer') : null;
    },
  },
} satisfies Family;
