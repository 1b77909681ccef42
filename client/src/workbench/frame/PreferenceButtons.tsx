import { switchLanguage, switchTheme, toggleShortcutHelp } from '../actions/page-actions.js';
import { useStores } from '../stores/index.js';

/** The buttons that switch the language and theme. */
export function LanguageAndThemeButtons() {
  return (
    <>
      {[switchLanguage, ...(switchTheme.isAvailable() ? [switchTheme] : [])].map(
        ({ label, title, perform }, i) => (
          <button key={i} type="button" title={title()} onClick={perform}>
            {label()}
          </button>
        ),
      )}
    </>
  );
}

/** The buttons for the language, the theme and the keyboard shortcuts. */
export function PreferenceButtons() {
  const stores = useStores();
  const label = toggleShortcutHelp.label();
  return (
    <div class="preferences">
      <LanguageAndThemeButtons />
      <button
        type="button"
        class="shortcut-help"
        aria-label={label}
        title={label}
        onClick={() => toggleShortcutHelp.perform(stores)}
      >
        <kbd>?</kbd>
      </button>
    </div>
  );
}
