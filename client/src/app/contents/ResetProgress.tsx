import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { listBookmarks, listCompleted, resetProgress } from '../../activities/progress.js';
import { Button } from '../../ui/Button.js';
import { Menu } from '../../ui/Menu.js';
import { contentsText } from './text.js';
import './contents.css';

/** Lets the next learner at a shared computer delete the previous one's progress. It asks first. */
export function ResetProgress() {
  const text = contentsText.value.reset;
  const [wasReset, setWasReset] = useState(false);
  const confirmation = useRef<HTMLParagraphElement>(null);
  // The confirmation replaces the focused button.
  useLayoutEffect(() => confirmation.current?.focus(), [wasReset]);
  const reset = (): void => {
    resetProgress();
    setWasReset(true);
  };
  if (listCompleted().length > 0 || listBookmarks().length > 0)
    return (
      <Menu title={text.title}>
        <p>{text.warning}</p>
        <Button kind="fault" onClick={reset}>
          {text.confirm}
        </Button>
      </Menu>
    );
  if (!wasReset) return null;
  return (
    <p ref={confirmation} class="muted" role="status" tabindex={-1}>
      {text.done}
    </p>
  );
}
