import { strings } from '../../strings/index.js';
import { Button } from '../../ui/Button.js';
import { useScreen } from '../screen.js';

/** Shows why this tab's node stopped by itself, and how to recover. */
export function NodeFailureNotice() {
  const screen = useScreen();
  const { app } = screen;
  const failure = app.nodeFailure?.value ?? null;
  if (failure === null) return null;
  const text = strings.value.nodeFailure;
  const { isDiskUnreadable, reason } = failure;
  return (
    <section class="prompt">
      <div role="alert">
        <p class="error">
          {isDiskUnreadable ? text.diskUnreadable : text.stopped}{' '}
          {isDiskUnreadable && screen.isHost && text.hostWarning}
        </p>
        <p class="muted failure-detail" lang="en">
          {reason}
        </p>
      </div>
      <div class="buttons">
        <Button kind="main" onClick={() => screen.act(() => app.quorate.restart())}>
          {text.restart}
        </Button>
        {isDiskUnreadable && (
          <Button onClick={() => screen.act(async () => app.joinAsNewNode?.())}>{text.joinAsNew}</Button>
        )}
      </div>
    </section>
  );
}
