import { runStrings } from '../../strings/index.js';
import { useScreen } from '../screen.js';
import { coverOf } from './cover.js';
import { written } from './written.js';

type Props = {
  readonly text: string;
  /** A shortened form of the text that fits the available space. */
  readonly short?: string;
  /** True if the same text appears earlier on the page, so that keyboard navigation skips this copy. */
  readonly isAgain?: boolean;
};

/**
 * Displays text that a user wrote. A host or co-host can click it to redact it on every screen, and click
 * again to restore it.
 */
export function WrittenWord({ text, short = text, isAgain = false }: Props) {
  const screen = useScreen();
  const covered = written(text);
  const isHidden = covered !== text;
  const shown = isHidden ? covered : short;
  // The playground's only user wrote all the text, so there is nothing to moderate.
  if (!screen.mayManage || screen.isWall || screen.app.lab !== null) return <>{shown}</>;
  const { hide, show } = runStrings.value.say;
  const { quorate, room } = screen.app;
  const press = async (): Promise<void> => {
    if (!isHidden) return quorate.hideWord(text);
    for (const word of room.peek()?.hiddenWords ?? [])
      if (coverOf([word])(text) !== text) await quorate.showWord(word);
  };
  return (
    <button
      type="button"
      class="written-word clip"
      title={`${covered} · ${isHidden ? show : hide}`}
      tabIndex={isAgain ? -1 : 0}
      onClick={() => screen.act(press)}
      // Keyboard focus can scroll a clipped item into view, so scroll back when the focus leaves.
      onBlur={({ currentTarget }) => currentTarget.closest('ol, ul')?.scrollTo(0, 0)}
    >
      {shown}
    </button>
  );
}
