import type { PollInfo, PollInput } from '../../api/types.js';
import { markName, type PollTopicText, runStrings } from '../../strings/index.js';
import { redact } from '../redaction/redact.js';
import type { Screen } from '../screen.js';

/** The text of a poll in the UI's language. */
export type PollText = {
  /** An introduction that describes the situation. Empty for a custom poll. */
  readonly before: string;
  readonly ask: string;
  readonly hint: string;
  readonly choices: readonly {
    readonly letter: string;
    readonly text: string;
    readonly node: string | null;
  }[];
};

/** Returns the localised text of a poll. Commands and names in it may carry markup for `Sentence`. */
export function getPollText(
  screen: Screen,
  { topic, about, choices }: Pick<PollInput, 'topic' | 'about' | 'choices'>,
): PollText {
  const words = topicOf(screen, topic);
  const named = about.map((each) =>
    markName(screen.tab(each) === undefined ? redact(each) : screen.nameOf(each)),
  );
  const textOf = (choice: string): string =>
    screen.tab(choice) !== undefined
      ? screen.nameOf(choice)
      : words !== undefined && Object.hasOwn(words.choices, choice)
        ? (words.choices[choice] ?? choice)
        : redact(choice);
  return {
    before: words?.before(named) ?? '',
    ask: words?.ask(named) ?? redact(about[0] ?? ''),
    hint: words?.hint?.(screen.profile.terminology) ?? '',
    choices: choices.map((choice, i) => ({
      letter: getChoiceLetter(i),
      text: textOf(choice),
      node: screen.tab(choice) === undefined ? null : choice,
    })),
  };
}

/** Returns the explanation of a poll's correct answer, or an empty string if there is none. */
export function explainPollResult(screen: Screen, poll: PollInfo): string {
  const { topic, choices, correctChoice } = poll;
  const choice = choices[correctChoice ?? -1];
  if (choice === undefined) return '';
  const text = markName(screen.tab(choice) === undefined ? redact(choice) : screen.nameOf(choice));
  const { terminology } = screen.profile;
  return (
    topicOf(screen, topic)?.why({
      choice,
      text,
      protocol: terminology,
      lacking: lackingOf(screen, poll, choice),
    }) ?? ''
  );
}

/**
 * Picks a running node whose log lacked a command that the election's winner had, to explain why it lost. It
 * prefers the node that this user answered in the poll, and otherwise the one with the shortest election
 * timeout.
 */
function lackingOf(
  screen: Screen,
  { nodeStates, ownAnswer, choices }: PollInfo,
  correct: string,
): { readonly node: string; readonly word: string } | null {
  if (nodeStates.find(({ node }) => node === correct)?.missingCommand !== null) return null;
  const byTimeout = nodeStates.toSorted((a, b) => (a.timeoutRemaining ?? 1) - (b.timeoutRemaining ?? 1));
  const chosen = byTimeout.filter(({ node }) => node === choices[ownAnswer ?? -1]);
  const found = [...chosen, ...byTimeout].find(({ isUp, missingCommand }) => isUp && missingCommand !== null);
  if (found === undefined) return null;
  return { node: markName(screen.nameOf(found.node)), word: markName(redact(found.missingCommand ?? '')) };
}

/**
 * Looks up a topic's texts. The topic comes from another tab, so inherited keys such as `constructor` must
 * not match.
 */
function topicOf({ profile }: Screen, topic: string): PollTopicText | undefined {
  const { polls, variants } = runStrings.value;
  const shared = Object.hasOwn(polls.topics, topic) ? polls.topics[topic] : undefined;
  return shared && { ...shared, ...variants[profile.terminology]?.pollTopics?.[topic] };
}

/** Returns the letter of the choice at an index: A for 0, B for 1, and so on. */
export function getChoiceLetter(index: number): string {
  return String.fromCharCode(65 + index);
}
