import { getOwn } from '@quorate/shared/core';
import type { PollInfo, PollInput } from '../../api/types.js';
import type { Cluster } from '../../cluster/cluster.js';
import { getRunProtocol, getRunProtocolText } from '../../screens/run-protocol.js';
import type { Stores } from '../../stores/index.js';
import type { Roster } from '../../stores/roster.js';
import { redact } from '../../ui/redaction/redact.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import { type PollTopicText, pollsText } from './text.js';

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

/** Returns the localised text of a poll. It may contain markup, which the `Sentence` component renders. */
export function getPollText(
  { cluster, roster }: Stores<'cluster'> & { readonly roster: Pick<Roster, 'tab' | 'nameOf'> },
  { topic, about, choices }: Pick<PollInput, 'topic' | 'about' | 'choices'>,
): PollText {
  const words = topicOf(cluster, topic);
  const named = about.map((each) =>
    markUpNodeName(roster.tab(each) === undefined ? redact(each) : roster.nameOf(each)),
  );
  const textOf = (choice: string): string =>
    roster.tab(choice) !== undefined
      ? roster.nameOf(choice)
      : (getOwn(words?.choices, choice) ?? redact(choice));
  return {
    before: words?.before(named) ?? '',
    ask: words?.ask(named) ?? redact(about[0] ?? ''),
    hint: topic === 'next-leader' ? (getRunProtocolText(cluster).leaderPoll?.hint ?? '') : '',
    choices: choices.map((choice, i) => ({
      letter: getChoiceLetter(i),
      text: textOf(choice),
      node: roster.tab(choice) === undefined ? null : choice,
    })),
  };
}

/** Returns the explanation of a poll's correct answer, or an empty string if there is none. */
export function explainPollResult({ cluster, roster }: Stores<'cluster' | 'roster'>, poll: PollInfo): string {
  const { topic, choices, correctChoice } = poll;
  const choice = choices[correctChoice ?? -1];
  if (choice === undefined) return '';
  const text = markUpNodeName(roster.tab(choice) === undefined ? redact(choice) : roster.nameOf(choice));
  const comparesLogs = getRunProtocol(cluster).election?.comparesLogs === true;
  return (
    topicOf(cluster, topic)?.why({
      choice,
      text,
      winnerWhy: getRunProtocolText(cluster).leaderPoll?.winnerWhy(text) ?? '',
      lacking: comparesLogs ? findOutdatedElectionLoser(roster, poll, choice) : null,
    }) ?? ''
  );
}

/**
 * Finds a node that lost the election with an outdated log, as an example for the poll's explanation. Returns
 * the node and the command that it lacked, or null.
 * It prefers the node that this user predicted would win, and then the one closest to its election timeout.
 */
function findOutdatedElectionLoser(
  roster: Roster,
  { nodeStates, ownAnswer, choices }: PollInfo,
  correct: string,
): { readonly node: string; readonly word: string } | null {
  if (nodeStates.find(({ node }) => node === correct)?.missingCommand !== null) return null;
  const byTimeout = nodeStates.toSorted((a, b) => (a.timeoutRemaining ?? 1) - (b.timeoutRemaining ?? 1));
  const chosen = byTimeout.filter(({ node }) => node === choices[ownAnswer ?? -1]);
  const found = [...chosen, ...byTimeout].find(({ isUp, missingCommand }) => isUp && missingCommand !== null);
  if (found === undefined) return null;
  return {
    node: markUpNodeName(roster.nameOf(found.node)),
    word: markUpNodeName(redact(found.missingCommand ?? '')),
  };
}

/**
 * Looks up a topic's texts. The topic comes from another tab, so inherited keys such as `constructor` must
 * not match.
 */
function topicOf(cluster: Cluster, topic: string): PollTopicText | undefined {
  const shared = getOwn(pollsText.value.topics, topic);
  return shared && { ...shared, ...getRunProtocolText(cluster).polls?.[topic] };
}

/** Returns the letter of the choice at an index: A for 0, B for 1, and so on. */
export function getChoiceLetter(index: number): string {
  return String.fromCharCode(65 + index);
}
