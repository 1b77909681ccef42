import { hasLogEntry } from '../../../model/narration/command-entry.js';
import { findLeaders } from '../../../model/narration/current-state.js';
import { findChoiceIndex, type PollTemplates, pollNoProgressTimeoutMs } from './poll-template.js';

/** Poll templates about the result of a read. */
export const staleReadPollTemplates = {
  /**
   * Asks the class what a read at a deposed leader will return. It is offered when that leader's slow clock
   * keeps its lease valid, although the value has since been overwritten.
   */
  'stale-read': {
    offer: ({ narration, slow }) => {
      const [, ...stale] = findLeaders(narration);
      const reader = stale.find((node) => slow?.has(node));
      const observation = narration.members.get(reader ?? '')?.observation ?? null;
      if (reader === undefined || observation?.lease === undefined) return null;
      const written = [...narration.committed.values()].sort((a, b) => a.index - b.index);
      const newer = written.findLast((entry) => entry.path !== undefined);
      const older = written.findLast(
        (entry) => entry.path === newer?.path && hasLogEntry(observation, entry) !== false,
      );
      // If the node has served a read since the change, the screen already shows the answer.
      const hasRead = (narration.leaseReads.get(reader) ?? 0) >= (newer?.index ?? 0);
      if (newer?.path === undefined || older === undefined || older.text === newer.text || hasRead)
        return null;
      return {
        about: [reader, newer.path, newer.text, String(newer.index)],
        choices: [older.text, newer.text, 'no-answer'],
      };
    },
    answer: ({ about: [reader = '', , , index], choices }, { narration, watchedMs }) => {
      // The node served a stale read.
      if ((narration.leaseReads.get(reader) ?? 0) >= Number(index)) return 0;
      const member = narration.members.get(reader);
      // The poll no longer applies if the node has caught up or crashed.
      if (member?.isUp !== true || (member.observation?.commitIndex ?? 0) >= Number(index)) return 'none';
      return watchedMs >= pollNoProgressTimeoutMs ? findChoiceIndex(choices, 'no-answer') : null;
    },
  },
} satisfies PollTemplates;
