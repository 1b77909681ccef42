import { requireConnection } from '../../stores/connection.js';
import { useConnection } from '../../stores/index.js';
import { Button } from '../../ui/Button.js';
import { formatDateTime } from '../../ui/text/format-time.js';
import { type Action, ActionButton } from '../actions/action.js';
import { roomControlText } from '../lobby/text.js';

export const openNewRoom: Action = {
  label: () => roomControlText.value.openNew,
  perform: async ({ connection }) => requireConnection(connection).openNew(),
};

/**
 * Asks a user who has returned to an empty room whether to continue it or open a new one, and shows when it
 * was last used.
 */
export function ReopenedRoomPrompt() {
  const connection = useConnection();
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
        <ActionButton action={openNewRoom} />
      </div>
    </section>
  );
}
