import type { PollInfo, TabInfo } from '../../api/types.js';
import type { Narration } from '../../model/narration/narration-state.js';
import type { PollTopic } from './templates/index.js';

/** The poll topics whose answer depends on which nodes are running. */
const livenessDependentTopics: ReadonlySet<string> = new Set<PollTopic>([
  'next-leader',
  'which-entry-commits',
]);

/**
 * Returns the nodes that have stopped responding since the poll started, without having crashed.
 * A node counts if nothing arrives on its link, or if it is a background tab on a phone, which the browser
 * may suspend.
 */
export function findUnresponsiveNodes(
  { nodeStates }: Pick<PollInfo, 'nodeStates'>,
  tabs: readonly TabInfo[],
): readonly string[] {
  const wereUp = new Set(nodeStates.flatMap(({ node, isUp }) => (isUp ? node : [])));
  return tabs.flatMap(({ id, presence, nodeState, link, hidden, browser }) => {
    const isAsleep = link === 'silent' || (hidden && browser.endsWith('/phone'));
    return wereUp.has(id) && presence === 'here' && nodeState === 'running' && isAsleep ? id : [];
  });
}

/**
 * Returns whether a poll should be voided as unfair: no student chose the actual outcome, and a node has
 * crashed, restarted or been suspended since the poll started.
 */
export function isPollVoid(
  question: Pick<PollInfo, 'topic' | 'nodeStates' | 'counts'>,
  right: number,
  { members }: Pick<Narration, 'members'>,
  tabs: readonly TabInfo[],
): boolean {
  if (!livenessDependentTopics.has(question.topic) || question.counts?.last[right] !== 0) return false;
  const asleep = findUnresponsiveNodes(question, tabs);
  return question.nodeStates.some(
    ({ node, isUp }) => asleep.includes(node) || isUp !== (members.get(node)?.isUp ?? false),
  );
}
