import { strings } from '../../strings/index.js';
import { useScreen } from '../screen.js';

/**
 * A badge that counts refused updates to the room document and opens their list. It is hidden if there are
 * none.
 */
export function RefusedChip() {
  const screen = useScreen();
  const text = strings.value.control;
  const count = useRefusedChanges().reduce((sum, entry) => sum + entry.count, 0);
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

/** Returns the refused versions and changes of the room document, oldest first. */
export function useRefusedChanges() {
  return useScreen().app.room.value?.rejectedUpdates ?? [];
}
