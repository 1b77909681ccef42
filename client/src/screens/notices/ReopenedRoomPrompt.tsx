import { requireConnection } from '../../stores/connection.js';
import { useCommands, useConnection } from '../../stores/index.js';
import { Button } from '../../ui/Button.js';
import { formatDateTime } from '../../ui/text/format-time.js';
import { roomControlText } from '../lobby/text.js';

/**
 * Asks a user who has returned to an empty room whether to continue it or open a new one, and shows when it
 * was last used.
 */
export function ReopenedRoomPrompt() {
  const connection = useConnection();
  const commands = useCommands();
  const text = roomControlText.value;
  const savedAtMs = connection?.reopened.value ?? null;
  if (savedAtMs === null) return null;
  return (
    <section class="prompt" role="status">
      <p>{text.reopened(formatDateTime(savedAtMs))}</p>
      <div class="buttons">
        <Button kind="main" onClick={() => requireConnection(connection).continueRoom()}>
          {text.continueRoom}
        </Button>
        <Button onClick={() => commands.act(() => requireConnection(connection).openNew())}>
          {text.openNew}
        </Button>
      </div>
    </section>
  );
}
