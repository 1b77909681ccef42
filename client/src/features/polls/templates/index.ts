import type { PollInput, PollNodeState } from '../../../api/types.js';
import { broadcastPollTemplates } from './broadcasts.js';
import { byzantinePollTemplates } from './byzantine.js';
import { electionPollTemplates } from './elections.js';
import { logPollTemplates } from './logs.js';
import { findLastCommandMissingFromNode, findUndeliveredBroadcast } from './lookups.js';
import type { PollOutcome, PollResolutionInput, PollSuggestionInput, PollTemplate } from './poll-template.js';
import { staleReadPollTemplates } from './reads.js';

export type { KnownByzantineNodes, PollSuggestionInput } from './poll-template.js';

/** The topics of the built-in polls, in order of preference. */
const pollTopics = [
  'stale-read',
  'which-entry-commits',
  'retry-outcome',
  'is-overwritten',
  'who-is-byzantine',
  'next-leader',
  'when-committed',
  'state-after-restart',
  'will-deliver',
] as const;
export type PollTopic = (typeof pollTopics)[number];

const templates: { readonly [topic in PollTopic]: PollTemplate } = {
  ...electionPollTemplates,
  ...byzantinePollTemplates,
  ...logPollTemplates,
  ...broadcastPollTemplates,
  ...staleReadPollTemplates,
};

/** A built-in poll that applies to the current state of a run. */
export type SuggestedPoll = Required<PollInput> & { readonly topic: PollTopic };

/**
 * Topics of the classroom polls that ask about one specific log entry. The node states shown with these polls
 * leave out which other commands each node lacks.
 */
const singleEntryTopics: ReadonlySet<PollTopic> = new Set([
  'which-entry-commits',
  'is-overwritten',
  'retry-outcome',
] as const);

/** Returns the built-in polls that apply to the current state of a run, best first. */
export function suggestPolls(scene: PollSuggestionInput): readonly SuggestedPoll[] {
  return pollTopics.flatMap((topic) => {
    const offered = templates[topic].offer(scene);
    return offered === null
      ? []
      : [{ topic, ...offered, nodeStates: nodeFactsOf(scene, !singleEntryTopics.has(topic)) }];
  });
}

/**
 * Returns the index of a poll's correct choice, judged by what the cluster did after the poll closed. Returns
 * `'none'` if no choice matches the outcome, and null if there is no outcome yet.
 */
export function findCorrectPollChoice(
  question: Pick<SuggestedPoll, 'about' | 'choices'> & { readonly topic: string },
  since: PollResolutionInput,
): PollOutcome {
  const topic = pollTopics.find((each) => each === question.topic);
  return topic === undefined ? null : templates[topic].answer(question, since);
}

function nodeFactsOf(
  { narration, quorum, electionTimeouts }: PollSuggestionInput,
  includesMissingEntry: boolean,
): readonly PollNodeState[] {
  const longest = Math.max(1, ...electionTimeouts.values());
  return quorum.voters.map((node) => {
    const isUp = narration.members.get(node)?.isUp ?? false;
    const left = electionTimeouts.get(node);
    return {
      node,
      isUp,
      timeoutRemaining: isUp && left !== undefined ? Math.max(0, left / longest) : null,
      missingCommand:
        isUp && includesMissingEntry
          ? (findLastCommandMissingFromNode(narration, quorum, node) ??
            findUndeliveredBroadcast(narration, node))
          : null,
    };
  });
}
