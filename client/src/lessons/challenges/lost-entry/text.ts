import { defineText } from '../../../ui/text/language.js';
import type { ChallengeText } from '../challenge.js';

export const text = defineText<ChallengeText>('lostEntryChallenge', {
  title: 'A lost entry',
  goal: ([who]) => `Remove ${who}’s “pizza” from every log, with all five nodes up at the end.`,
  now: ([who]) => `Raft: the leader, ${who}, has appended “pizza”. Its AppendEntries messages are in flight.`,
  moves: {
    isolate: ([who]) => `Isolate ${who}`,
    crash: ([who]) => `Crash ${who}`,
    heal: () => 'Heal network',
    restart: ([who]) => `Restart ${who}`,
  },
  reasons: {
    committed: () => '“pizza” is committed, and a committed entry is never lost.',
    retried: ([who]) =>
      `${who}’s client was still up and retried “pizza” with the new leader, which committed it.`,
    overwritten: ([who]) =>
      `The entry was uncommitted and only in ${who}’s log, so the new leader overwrote it.`,
  },
  hint: ([who]) => `As long as ${who} is up, its client retries “pizza”.`,
});
