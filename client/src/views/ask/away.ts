import type { QuestionInfo, TabInfo } from '../../api/types.js';
import type { Story, Topic } from '../../story/index.js';

/** The poll topics whose answer depends on which nodes are running. */
const ofThoseUp: ReadonlySet<string> = new Set<Topic>([
  'who-leads',
  'who-wins',
  'whose-word',
  'which-value',
  'is-next-decided',
  'same-for-all',
]);

/**
 * Returns the nodes that were running when the poll started but may be suspended now, because their link is
 * silent or they are a hidden tab on a phone.
 */
export function asleepOf(
  { facts }: Pick<QuestionInfo, 'facts'>,
  tabs: readonly TabInfo[],
): readonly string[] {
  const wereUp = new Set(facts.flatMap(({ node, isUp }) => (isUp ? node : [])));
  return tabs.flatMap(({ id, presence, lab, link, hidden, browser }) => {
    const isAsleep = link === 'silent' || (hidden && browser.endsWith('/phone'));
    return wereUp.has(id) && presence === 'here' && lab === 'running' && isAsleep ? id : [];
  });
}

/**
 * Returns whether a poll should be voided as unfair: no student chose the actual outcome, and a node has
 * crashed, restarted or been suspended since the poll started.
 */
export function isVoid(
  question: Pick<QuestionInfo, 'topic' | 'facts' | 'counts'>,
  right: number,
  { members }: Pick<Story, 'members'>,
  tabs: readonly TabInfo[],
): boolean {
  if (!ofThoseUp.has(question.topic) || question.counts?.last[right] !== 0) return false;
  const asleep = asleepOf(question, tabs);
  return question.facts.some(
    ({ node, isUp }) => asleep.includes(node) || isUp !== (members.get(node)?.isUp ?? false),
  );
}
