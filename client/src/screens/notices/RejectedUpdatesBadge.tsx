import { signal } from '@preact/signals';
import { useNavigation, useRoom } from '../../stores/index.js';
import { getRoomInfo } from '../../stores/room.js';
import { roomControlText } from '../lobby/text.js';
import './notices.css';

/** The number of rejected updates to the room's settings that the user has already seen. */
export const seenRejectionCount = signal(0);

/**
 * A badge that counts the rejected updates to the room's shared settings and opens their list. It is hidden
 * if there are none.
 */
export function RejectedUpdatesBadge() {
  const navigation = useNavigation();
  const text = roomControlText.value;
  const count = useRejectedRoomUpdates().reduce((sum, entry) => sum + entry.count, 0);
  if (count === 0) return null;
  const hasUnseen = count > seenRejectionCount.value;
  return (
    <button
      type="button"
      class={`chip refused ${hasUnseen ? 'has-updates' : ''}`}
      title={text.refusedText}
      onClick={() => {
        navigation.overlay.value = 'refused';
      }}
    >
      {text.refused(count)}
    </button>
  );
}

/** Returns the rejected updates to the room's shared settings, oldest first. */
export function useRejectedRoomUpdates() {
  const room = useRoom();
  return getRoomInfo(room)?.rejectedUpdates ?? [];
}
