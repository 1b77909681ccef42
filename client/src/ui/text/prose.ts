import type { ReadonlySignal } from '@preact/signals';
import { defineText } from './language.js';
import type { Prose } from './translations.js';

/** Returns a signal of an `en.md` file's content in the current language. The build has checked its shape. */
/* @__NO_SIDE_EFFECTS__ */
export function defineProse<Content extends object>({ id, content }: Prose): ReadonlySignal<Content> {
  return defineText(id, content as Content);
}
