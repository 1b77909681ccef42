import { usePeriodicRerender } from '../../ui/hooks/usePeriodicRerender.js';
import { offlineText } from '../text.js';

const checkIntervalMs = 2_000;

/**
 * Warns the user if the browser has translated the page despite its opt-out. Translation wraps each text in a
 * `font` element, after which the text no longer updates.
 */
export function AutoTranslationWarning() {
  usePeriodicRerender(checkIntervalMs);
  if (document.querySelector('#app font') === null) return null;
  return (
    <p class="error notice" role="alert">
      {offlineText.value.translated}
    </p>
  );
}
