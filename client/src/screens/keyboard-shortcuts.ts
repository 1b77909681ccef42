import { canControl, isRunActive } from '../cluster/cluster.js';
import { showGroup } from '../features/groups/group-navigation.js';
import type { Stores } from '../stores/index.js';
import type { ViewName } from '../stores/navigation.js';
import { getGroups, isSpectator } from '../stores/room.js';
import { nextLanguage, setLanguage } from '../ui/text/language.js';
import { setTheme, theme } from '../ui/theme.js';

/** What the digits and `z` do on a challenge's page. */
type ChallengeKeys = { playMove(move: number): Promise<void>; undo(): Promise<void> };

const viewKeys: { readonly [key: string]: ViewName } = { '1': 'lobby', '2': 'cluster', '3': 'my-node' };

/** The element id of the command input, which the `c` shortcut focuses. */
export const commandFieldId = 'command';
/** Selector for elements that consume letter keys, either as text or to find an option. */
const fields = 'input:not([type="checkbox"], [type="radio"], [type="range"]), textarea, select';
/** Selector for elements that the space key activates. */
const buttons = 'button, summary, [type="checkbox"], [type="radio"], [role="button"]';

/** Installs the keyboard shortcuts that the `?` dialog lists. Returns a function that removes them. */
export function installKeyboardShortcuts(
  stores: Stores<
    'cluster' | 'room' | 'connection' | 'roster' | 'commands' | 'navigation' | 'selection' | 'timeline'
  >,
  challenge: ChallengeKeys | null = null,
): () => void {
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
    if (!isHeld) isHandled = handleShortcut(stores, challenge, event, isClicked);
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
function handleShortcut(
  stores: Stores<
    'cluster' | 'room' | 'connection' | 'roster' | 'commands' | 'navigation' | 'selection' | 'timeline'
  >,
  challenge: ChallengeKeys | null,
  event: KeyboardEvent,
  isClicked: boolean,
): boolean {
  const { cluster, room, connection, commands, navigation, timeline } = stores;
  if (event.ctrlKey || event.metaKey || event.altKey) return false;
  const key = keyOf(event);
  const focused = document.activeElement ?? document.body;
  const { overlay } = navigation;
  // Close the dialog here, because the browser's own `close` event can arrive after the next key press.
  if (key === 'Escape' && overlay.value !== null) {
    overlay.value = null;
    return true;
  }
  if (key === 'Escape' && navigation.panel.value !== null && navigation.view.value === 'cluster') {
    navigation.showPanel(null);
    return true;
  }
  if (takesKey(focused, key, isClicked)) return false;
  const { rewind } = cluster;
  const isRoom = (connection?.page.value ?? 'room') === 'room' && challenge === null;
  const opens = key === '?' ? 'keys' : key === 'q' && isRoom && connection !== null ? 'code' : null;
  // An open dialog blocks every shortcut except the one that toggles it.
  if (overlay.value !== null && overlay.value !== opens) return false;
  if (key === ' ') return (isRoom && togglePause(stores)) || focused.matches(buttons);
  if (opens !== null) overlay.value = overlay.value === null ? opens : null;
  else if (key === 't') setTheme(theme.value === 'dark' ? 'light' : 'dark');
  else if (key === 'l') void setLanguage(nextLanguage.value);
  // In a challenge, the digits select moves and `z` undoes one.
  else if (challenge !== null && /^[1-9z]$/.test(key))
    commands.act(() => (key === 'z' ? challenge.undo() : challenge.playMove(Number(key) - 1)));
  else if (!isRoom) return false;
  else if (key === 'z' && rewind !== null) commands.act(() => rewind.undo());
  else if (key === 'g') return nextGroup(stores);
  else if (key === 'n') timeline.goToNow();
  else if (key === 'b') timeline.stepBack();
  else if (key === 'w') navigation.isProjectorMode.value = !navigation.isProjectorMode.value;
  else if (key === 'c') {
    // An open panel would cover the command input.
    if (navigation.view.value === 'cluster') navigation.showPanel(null);
    goToCommand();
  } else if (key === 'ArrowLeft' || key === 'ArrowRight') return step(stores, key === 'ArrowLeft' ? -1 : 1);
  else {
    const view = viewKeys[key];
    if (view === undefined || (view === 'my-node' && isSpectator(room))) return false;
    navigation.show(view);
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
function nextGroup({
  room,
  commands,
  navigation,
  selection,
}: Stores<'room' | 'commands' | 'navigation' | 'selection'>): boolean {
  const groups = getGroups(room);
  if (groups.length === 0) return false;
  const at = navigation.isOverview.value ? -1 : groups.findIndex((group) => group.shown);
  showGroup({ room, commands, navigation, selection }, groups[at + 1]?.run ?? null);
  return true;
}

function togglePause({
  cluster,
  commands,
  navigation,
}: Stores<'cluster' | 'commands' | 'navigation'>): boolean {
  if (!isRunActive(cluster) || !canControl(cluster) || navigation.isOverview.value) return false;
  commands.togglePause();
  return true;
}

function step(
  { room, roster, navigation, selection }: Stores<'room' | 'roster' | 'navigation' | 'selection'>,
  by: 1 | -1,
): boolean {
  const voters = roster.nodes.value;
  if (voters.length === 0) return false;
  const at = voters.indexOf(selection.node.value ?? '');
  selection.chosenNode.value = voters[(at + by + voters.length) % voters.length] ?? null;
  if (navigation.view.value === 'cluster' && !isSpectator(room)) navigation.showPanel('node');
  return true;
}
