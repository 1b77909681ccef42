import { strings } from '../../strings/index.js';
import { useScreen } from '../screen.js';

/**
 * A badge that counts refused updates to the room document and opens their list. It is hidden if there are
 * none.
 */
export function RefusedChip() {
  const screen = useScreen();
  const text = strings.value.control;
  const count = useRefused().reduce((sum, entry) => sum + entry.times, 0);
  if (count === 0) return null;
  const isNews = count > screen.refusedSeen.value;
  return (
    <button
      type="button"
      class={`chip refused ${isNews ? 'news' : ''}`}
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
export function useRefused() {
  return useScreen().app.room.value?.refused ?? [];
}
