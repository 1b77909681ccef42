import { nextLanguage, setLanguage } from '../ui/text/language.js';
import { setTheme, theme } from '../ui/theme.js';
import type { Screen, ViewName } from './screen.js';

const viewKeys: { readonly [key: string]: ViewName } = { '1': 'lobby', '2': 'cluster', '3': 'my-node' };

/** The element id of the command input, which the `c` shortcut focuses. */
export const commandFieldId = 'command';
/** Selector for elements that consume letter keys, either as text or to find an option. */
const fields = 'input:not([type="checkbox"], [type="radio"], [type="range"]), textarea, select';
/** Selector for elements that the space key activates. */
const buttons = 'button, summary, [type="checkbox"], [type="radio"], [role="button"]';

/** Installs the keyboard shortcuts that the `?` dialog lists. Returns a function that removes them. */
export function installKeyboardShortcuts(screen: Screen): () => void {
  // A click leaves the focus on its button. The next space should pause or resume the run, not press that
  // button again.
  let isClicked = false;
  // Whether the last key press was handled as a shortcut.
  let isHandled = false;
  addEventListener('pointerdown', () => {
    isClicked = true;
  });
  const onKey = (event: KeyboardEvent): void => {
    if (event.key === 'Tab') isClicked = false;
    // Except for the arrows, a held key acts once. Its repeats are suppressed only if the first press was a
    // shortcut.
    const isHeld = event.repeat && !event.key.startsWith('Arrow');
    if (!isHeld) isHandled = handleShortcut(screen, event, isClicked);
    // The browser would activate the focused button on each repeat of Enter.
    if (!isHandled && !(isHeld && event.key === 'Enter')) return;
    event.preventDefault();
    event.stopPropagation();
  };
  // Listen in the capture phase, so that the focused element does not also handle the key.
  addEventListener('keydown', onKey, { capture: true });
  return () => removeEventListener('keydown', onKey, { capture: true });
}

/** Returns whether the focused element handles this key itself. */
function takesKey(focused: Element, key: string, isClicked: boolean): boolean {
  if (focused.matches(fields)) return true;
  if (key === ' ') return !isClicked && focused.matches(buttons);
  return key.startsWith('Arrow') && focused.matches('input');
}

/**
 * Performs the shortcut for a key press. Returns false if the key is left to the focused element and the
 * browser.
 */
function handleShortcut(screen: Screen, event: KeyboardEvent, isClicked: boolean): boolean {
  if (event.ctrlKey || event.metaKey || event.altKey) return false;
  const key = keyOf(event);
  const focused = document.activeElement ?? document.body;
  const { overlay } = screen;
  // Close the dialog here, because the browser's own `close` event can arrive after the next key press.
  if (key === 'Escape' && overlay.value !== null) {
    overlay.value = null;
    return true;
  }
  if (key === 'Escape' && screen.panel.value !== null && screen.view.value === 'cluster') {
    screen.showPanel(null);
    return true;
  }
  if (takesKey(focused, key, isClicked)) return false;
  const { playground } = screen.app;
  const isChallenge = playground?.challenge?.value != null;
  const isRoom = screen.app.page.value === 'room' && !isChallenge;
  const opens = key === '?' ? 'keys' : key === 'q' && isRoom && playground === null ? 'code' : null;
  // An open dialog blocks every shortcut except the one that toggles it.
  if (overlay.value !== null && overlay.value !== opens) return false;
  if (key === ' ') return (isRoom && togglePause(screen)) || focused.matches(buttons);
  if (opens !== null) overlay.value = overlay.value === null ? opens : null;
  else if (key === 't') setTheme(theme.value === 'dark' ? 'light' : 'dark');
  else if (key === 'l') void setLanguage(nextLanguage.value);
  // In a challenge, the digits select moves and `z` undoes one.
  else if (isChallenge && playground.challenge !== null && /^[1-9z]$/.test(key))
    screen.act(() => (key === 'z' ? playground.undo() : playground.playMove(Number(key) - 1)));
  else if (!isRoom) return false;
  else if (key === 'z' && playground !== null) screen.act(() => playground.undo());
  else if (key === 'g') return nextGroup(screen);
  else if (key === 'n') screen.goToNow();
  else if (key === 'b') screen.stepBack();
  else if (key === 'w') screen.isProjectorMode.value = !screen.isProjectorMode.value;
  else if (key === 'c') {
    // An open panel would cover the command input.
    if (screen.view.value === 'cluster') screen.showPanel(null);
    goToCommand();
  } else if (key === 'ArrowLeft' || key === 'ArrowRight') return step(screen, key === 'ArrowLeft' ? -1 : 1);
  else {
    const view = viewKeys[key];
    if (view === undefined || (view === 'my-node' && screen.app.watching)) return false;
    screen.show(view);
  }
  return true;
}

/**
 * Returns the Latin character of the pressed key. It falls back to the physical key code, because a Korean
 * input method reports a Hangul letter or `Process` in `key`.
 */
function keyOf({ key, code, shiftKey }: KeyboardEvent): string {
  if (key <= '~' && key !== 'Process') return key;
  if (code === 'Space') return ' ';
  if (code === 'Slash') return shiftKey ? '?' : '/';
  return code.replace(/^(?:Key|Digit)/, '').toLowerCase();
}

function goToCommand(): void {
  const field = document.getElementById(commandFieldId);
  const folded = field?.closest('details') ?? null;
  if (folded !== null) folded.open = true;
  field?.focus();
}

/**
 * Switches the display to the next group's cluster, or from the last group back to the overview. Returns
 * false if the room is not split into groups.
 */
function nextGroup(screen: Screen): boolean {
  const { groups } = screen;
  if (groups.length === 0) return false;
  const at = screen.isOverview.value ? -1 : groups.findIndex((group) => group.shown);
  screen.showGroup(groups[at + 1]?.run ?? null);
  return true;
}

function togglePause(screen: Screen): boolean {
  if (!screen.isRunActive || !screen.canControlCluster || screen.isOverview.value) return false;
  screen.togglePause();
  return true;
}

function step(screen: Screen, by: 1 | -1): boolean {
  const voters = screen.nodes.value;
  if (voters.length === 0) return false;
  const at = voters.indexOf(screen.node.value ?? '');
  screen.chosenNode.value = voters[(at + by + voters.length) % voters.length] ?? null;
  if (screen.view.value === 'cluster' && !screen.app.watching) screen.showPanel('node');
  return true;
}
