import type { QuestionFact, QuestionInput } from '../../api/types.js';
import { broadcasts } from './broadcasts.js';
import { decisions } from './decisions.js';
import { elections } from './elections.js';
import { byzantinePolls } from './lies.js';
import { logs } from './logs.js';
import { lackedBy, unheardBy } from './lookups.js';
import type { Answer, Ready, Scene, Since } from './question.js';
import { reads } from './reads.js';

export { tooMany } from './lies.js';
export type { Lies, Scene } from './question.js';

/** The topics of the built-in polls, in order of preference. */
export const topics = [
  'who-wins',
  'what-is-read',
  'whose-word',
  'is-lost',
  'is-struck',
  'who-lies',
  'same-for-all',
  'who-leads',
  'when-decided',
  'what-is-left',
  'is-next-decided',
  'which-value',
  'will-hear',
] as const;
export type Topic = (typeof topics)[number];

const ready: { readonly [topic in Topic]: Ready } = {
  ...elections,
  ...byzantinePolls,
  ...logs,
  ...decisions,
  ...broadcasts,
  ...reads,
};

/** A built-in poll that applies to the current state of a run. */
export type Question = Required<QuestionInput> & { readonly topic: Topic };

/**
 * These polls concern one specific entry, so it would not help to show which other entries a node is missing.
 */
const ofWords: ReadonlySet<Topic> = new Set(['whose-word', 'is-struck', 'is-lost'] as const);

/** Returns the built-in polls that apply to the current state of a run, best first. */
export function questionsFor(scene: Scene): readonly Question[] {
  return topics.flatMap((topic) => {
    const offered = ready[topic].offer(scene);
    return offered === null ? [] : [{ topic, ...offered, facts: factsOf(scene, !ofWords.has(topic)) }];
  });
}

/**
 * Returns the index of the choice that the run has shown to be correct since the poll closed. Returns
 * `'none'` if no choice matches the outcome, and null if there is no outcome yet.
 */
export function answerTo(
  question: Pick<Question, 'about' | 'choices'> & { readonly topic: string },
  since: Since,
): Answer {
  const topic = topics.find((each) => each === question.topic);
  return topic === undefined ? null : ready[topic].answer(question, since);
}

function factsOf({ story, quorum, patience }: Scene, tellsLack: boolean): readonly QuestionFact[] {
  const longest = Math.max(1, ...patience.values());
  return quorum.voters.map((node) => {
    const isUp = story.members.get(node)?.isUp ?? false;
    const left = patience.get(node);
    return {
      node,
      isUp,
      patience: isUp && left !== undefined ? Math.max(0, left / longest) : null,
      lacks: isUp && tellsLack ? (lackedBy(story, quorum, node) ?? unheardBy(story, node)) : null,
    };
  });
}
