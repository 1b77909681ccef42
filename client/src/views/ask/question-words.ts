import type { QuestionInfo, QuestionInput } from '../../api/types.js';
import { isolated, runStrings, type TopicWords } from '../../strings/index.js';
import { written } from '../cover/written.js';
import type { Screen } from '../screen.js';

/** The text of a poll in the UI's language. */
export type QuestionWords = {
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
export function wordsOfQuestion(
  screen: Screen,
  { topic, about, choices }: Pick<QuestionInput, 'topic' | 'about' | 'choices'>,
): QuestionWords {
  const words = topicOf(topic);
  const named = about.map((each) =>
    isolated(screen.tab(each) === undefined ? written(each) : screen.nameOf(each)),
  );
  const textOf = (choice: string): string =>
    screen.tab(choice) !== undefined
      ? screen.nameOf(choice)
      : words !== undefined && Object.hasOwn(words.choices, choice)
        ? (words.choices[choice] ?? choice)
        : written(choice);
  return {
    before: words?.before(named) ?? '',
    ask: words?.ask(named) ?? written(about[0] ?? ''),
    hint: words?.hint?.(screen.profile.words) ?? '',
    choices: choices.map((choice, i) => ({
      letter: letterOf(i),
      text: textOf(choice),
      node: screen.tab(choice) === undefined ? null : choice,
    })),
  };
}

/** Returns the explanation of a poll's correct answer, or an empty string if there is none. */
export function reasonOf(screen: Screen, question: QuestionInfo): string {
  const { topic, choices, right } = question;
  const choice = choices[right ?? -1];
  if (choice === undefined) return '';
  const text = isolated(screen.tab(choice) === undefined ? written(choice) : screen.nameOf(choice));
  const { words } = screen.profile;
  return topicOf(topic)?.why({ choice, text, words, lacking: lackingOf(screen, question, choice) }) ?? '';
}

/**
 * Picks a running node that lacked an entry that the winning node had. It prefers the node that this tab
 * chose, and otherwise the one with the shortest election timeout.
 */
function lackingOf(
  screen: Screen,
  { facts, own, choices }: QuestionInfo,
  came: string,
): { readonly node: string; readonly word: string } | null {
  if (facts.find(({ node }) => node === came)?.lacks !== null) return null;
  const eager = facts.toSorted((a, b) => (a.patience ?? 1) - (b.patience ?? 1));
  const chosen = eager.filter(({ node }) => node === choices[own ?? -1]);
  const found = [...chosen, ...eager].find(({ isUp, lacks }) => isUp && lacks !== null);
  if (found === undefined) return null;
  return { node: isolated(screen.nameOf(found.node)), word: isolated(written(found.lacks ?? '')) };
}

/**
 * Looks up a topic's texts. The topic comes from another tab, so inherited keys such as `constructor` must
 * not match.
 */
function topicOf(topic: string): TopicWords | undefined {
  const { topics } = runStrings.value.questions;
  return Object.hasOwn(topics, topic) ? topics[topic] : undefined;
}

/** Returns the letter of the choice at an index: A for 0, B for 1, and so on. */
export function letterOf(place: number): string {
  return String.fromCharCode(65 + place);
}
