import type { Action } from '../../../screens/actions/action.js';
import { challengesText } from '../text.js';
import type { ChallengeControls } from './context.js';

/** Returns the keyboard actions of a challenge's page: a digit plays that move, and `z` undoes the last one. */
export function createChallengeActions(challenge: ChallengeControls): readonly Action[] {
  return [
    {
      label: () => challengesText.value.moves,
      shortcut: { keys: [...'123456789'] },
      perform: ({ commands }, key) => commands.act(() => challenge.playMove(Number(key) - 1)),
    },
    {
      label: () => challengesText.value.undo,
      shortcut: { keys: ['z'] },
      perform: ({ commands }) => commands.act(() => challenge.undo()),
    },
  ];
}
