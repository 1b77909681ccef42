import type { Told } from '../../story/index.js';
import { isolated, runStrings } from '../../strings/index.js';
import { quote } from '../cover/written.js';
import type { Screen } from '../screen.js';

/**
 * Returns a headline that describes the conflicting proposals that a leader sent to two nodes. It names the
 * leader only if it is publicly known to be Byzantine.
 */
export function sayTwoStories(
  screen: Screen,
  { node, told }: { readonly node: string; readonly told: readonly [Told, Told] },
): { readonly text: string; readonly why: string } {
  const text = runStrings.value.story;
  const [first, second] = told;
  const name = (id: string): string => isolated(screen.nameOf(id));
  const quoteCommand = ({ word }: Told): string | null => (word === null ? null : quote(word.text));
  const liar = isNamed(screen, node) ? name(node) : null;
  return {
    text: text.twoStories(liar, name(first.to), quoteCommand(first) ?? '', name(second.to), quoteCommand(second)),
    // Naming the leader's duty would identify the Byzantine node.
    why: liar === null ? text.twoStoriesUnnamedWhy : text.twoStoriesWhy,
  };
}

/**
 * Returns whether the room knows that this node is Byzantine, because it was revealed or was the answer to a
 * poll.
 */
function isNamed(screen: Screen, node: string): boolean {
  const question = screen.question.value;
  const isAnswer = question?.topic === 'who-lies' && question.choices[question.right ?? -1] === node;
  const liars = screen.app.room.value?.liars ?? [];
  return isAnswer || liars.some((liar) => liar.node === node && liar.revealed);
}
