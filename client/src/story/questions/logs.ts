import { leadersOf } from '../headline.js';
import { isRetried } from '../story.js';
import { hasWord } from '../word.js';
import { decidedAs, isDecided, isOvertaken, lackedBy, membersOf, nameOf, upOf, wordOf } from './lookups.js';
import { type Family, longMs } from './question.js';

/** Poll templates about the fate of entries in a replicated log. */
export const logs = {
  /** Offered when two nodes act as leader and each has an entry that the other lacks. */
  'whose-word': {
    offer: ({ story }) => {
      const [leader, stale] = leadersOf(story);
      if (leader === undefined || stale === undefined) return null;
      const [newer, older] = [wordOf(story, leader, stale), wordOf(story, stale, leader)];
      if (newer === undefined || older === undefined || newer.text === older.text) return null;
      return { about: [nameOf(newer), nameOf(older)], choices: [newer.text, older.text] };
    },
    answer: ({ about }, { story }) => {
      const first = about.findIndex((name) => decidedAs(story, name) !== undefined);
      return first < 0 ? null : first;
    },
  },
  /** Offered when an entry was overwritten and its client is still running, so that it will retry. */
  'is-lost': {
    offer: ({ story }) => {
      const last = story.moments.at(-1);
      if (last?.kind !== 'struck' || isDecided(story, last.word)) return null;
      // The retry is already on the screen.
      if (isRetried(story, last.word)) return null;
      const { author, text, index } = last.word;
      if (story.members.get(author)?.isUp === false) return null;
      return {
        about: [author, text, String(index), nameOf(last.word)],
        choices: ['lost', 'behind', 'old-place'],
      };
    },
    answer: ({ about: [, , index, name] }, { story, quorum, watchedMs }) => {
      const found = decidedAs(story, name);
      // If the client's tab has reloaded in the meantime, it never retries.
      if (found === undefined) return upOf(story, quorum) >= quorum.needed && watchedMs >= longMs ? 0 : null;
      return found.index === Number(index) ? 2 : 1;
    },
  },
  /** Offered when a node holds an entry at an index where the others have committed a different one. */
  'is-struck': {
    offer: ({ story }) => {
      for (const word of story.waiting.values()) {
        if (!isOvertaken(story, word) || isDecided(story, word)) continue;
        const [holder] = membersOf(
          story,
          ({ isUp, observation }) => isUp && observation !== null && hasWord(observation, word) === true,
        );
        if (holder !== undefined)
          return {
            about: [holder[0], word.text, String(word.index), String(word.reign)],
            choices: ['stays', 'struck', 'both'],
          };
      }
      return null;
    },
    answer: ({ about: [node = '', , index, reign] }, { story }) => {
      const observation = story.members.get(node)?.observation ?? null;
      const place = { index: Number(index), reign: Number(reign), author: '', text: '', seenMs: 0 };
      // A snapshot that covers the index holds the committed entry, so this entry was overwritten.
      return observation !== null && hasWord(observation, place) !== true ? 1 : null;
    },
  },
  /** Offered when an entry is uncommitted and fewer than a quorum of voters are running. */
  'when-decided': {
    offer: ({ story, quorum }) => {
      if (upOf(story, quorum) >= quorum.needed) return null;
      const up = quorum.voters.filter((node) => story.members.get(node)?.isUp);
      const word = up.map((node) => wordOf(story, node, null)).find((found) => found !== undefined);
      if (word === undefined) return null;
      return {
        about: [word.author, word.text, String(upOf(story, quorum)), nameOf(word)],
        choices: ['now', 'when-back', 'never'],
      };
    },
    answer: ({ about: [, , up, name] }, { story, quorum, watchedMs }) => {
      if (decidedAs(story, name) !== undefined) return upOf(story, quorum) > Number(up) ? 1 : 0;
      // A quorum is running again, but none of its nodes stores the entry.
      return upOf(story, quorum) >= quorum.needed && watchedMs >= longMs ? 2 : null;
    },
  },
  /** Offered when a crashed node has missed some entries. */
  'what-is-left': {
    offer: ({ story, quorum }) => {
      const [node] = quorum.voters.filter(
        (voter) => story.members.get(voter)?.isUp === false && lackedBy(story, quorum, voter) !== null,
      );
      return node === undefined ? null : { about: [node], choices: ['nothing', 'until-then', 'everything'] };
    },
    answer: ({ about: [node = ''] }, { story }) =>
      story.members.get(node)?.isUp === true && story.members.get(node)?.observation !== null ? 1 : null,
  },
} satisfies Family;
