import { strings } from '../../strings/index.js';
import { useScreen } from '../screen.js';

/**
 * A badge that counts the rejected updates to the room's shared settings and opens their list. It is hidden
 * if there are none.
 */
export function RejectedUpdatesBadge() {
  const screen = useScreen();
  const text = strings.value.control;
  const count = useRejectedRoomUpdates().reduce((sum, entry) => sum + entry.count, 0);
  if (count === 0) return null;
  const hasUnseen = count > screen.refusedSeen.value;
  return (
    <button
      type="button"
      class={`chip refused ${hasUnseen ? 'has-updates' : ''}`}
      title={text.refusedText}
      onClick={() => {
        screen.overlay.value = 'refused';
      }}
    >
      {text.refused(count)}
    </button>
  );
}

/** Returns the rejected updates to the room's shared settings, oldest first. */
export function useRejectedRoomUpdates() {
  return useScreen().app.room.value?.rejectedUpdates ?? [];
}
