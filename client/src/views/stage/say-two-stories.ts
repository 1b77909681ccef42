import type { Told } from '../../story/index.js';
import { isolated, runStrings } from '../../strings/index.js';
import { quote } from '../cover/written.js';
import type { Screen } from '../screen.js';

/** What a leader has told whom. Its name stands there once everybody may know it. */
export function sayTwoStories(
  screen: Screen,
  { node, told }: { readonly node: string; readonly told: readonly [Told, Told] },
): { readonly text: string; readonly why: string } {
  const text = runStrings.value.story;
  const [first, second] = told;
  const name = (id: string): string => isolated(screen.nameOf(id));
  const word = ({ word }: Told): string | null => (word === null ? null : quote(word.text));
  const liar = isNamed(screen, node) ? name(node) : null;
  return {
    text: text.twoStories(liar, name(first.to), word(first) ?? '', name(second.to), word(second)),
    // Naming the leader's duty would identify the Byzantine node.
    why: liar === null ? text.twoStoriesUnnamedWhy : text.twoStoriesWhy,
  };
}

/** Everybody may know that this node has lied: it was revealed, or was the answer to a question. */
function isNamed(screen: Screen, node: string): boolean {
  const question = screen.question.value;
  const isAnswer = question?.topic === 'who-lies' && question.choices[question.right ?? -1] === node;
  const liars = screen.app.room.value?.liars ?? [];
  return isAnswer || liars.some((liar) => liar.node === node && liar.revealed);
}
