import { formatDateTime, strings } from '../../strings/index.js';
import { Button } from '../../ui/Button.js';
import { useScreen } from '../screen.js';

/**
 * Asks a user who has returned to an empty room whether to continue it or open a new one, and shows when it
 * was last used.
 */
export function ReopenedRoomPrompt() {
  const screen = useScreen();
  const text = strings.value.control;
  const { app } = screen;
  const savedAtMs = app.reopened.value;
  if (savedAtMs === null) return null;
  return (
    <section class="prompt" role="status">
      <p>{text.reopened(formatDateTime(savedAtMs))}</p>
      <div class="buttons">
        <Button kind="main" onClick={() => app.continueRoom()}>
          {text.continueRoom}
        </Button>
        <Button onClick={() => screen.act(() => app.openNew())}>{text.openNew}</Button>
      </div>
    </section>
  );
}
