import { computed, type ReadonlySignal, signal } from '@preact/signals';
import type { RoomInfo } from '../../api/types.js';
import { markName, markQuote } from '../../strings/index.js';
import { createRedactor, type Redactor } from './redactor.js';

const asIs: Redactor = (text) => text;
const room = signal<ReadonlySignal<RoomInfo | null> | null>(null);
/**
 * The room's hidden words. The array keeps its identity until the room document changes, which avoids
 * needless rendering.
 */
const hidden = computed(() => room.value?.value?.hiddenWords);
const redactor = computed(() =>
  hidden.value === undefined || hidden.value.length === 0 ? asIs : createRedactor(hidden.value),
);

/** Makes every screen redact the words that are hidden in the given room. */
export function enableRedaction(of: ReadonlySignal<RoomInfo | null>): void {
  room.value = of;
}

/**
 * Redacts hidden words from user-written text for display. Screens must pass all such text through this
 * function, `quoteUserText` or `UserText`; the protocols keep the original. It reads a signal, so callers
 * render again when the hidden words change.
 */
export function redact(text: string): string {
  return redactor.value(text);
}

/**
 * Marks up user-written text for use in a sentence, where the host can click it to hide it. Text that is
 * already partly redacted is not clickable.
 */
export function quoteUserText(text: string): string {
  const shown = redact(text);
  return shown === text ? markQuote(text) : markName(shown);
}
