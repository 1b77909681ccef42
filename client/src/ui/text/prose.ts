import type { ReadonlySignal } from '@preact/signals';
import { defineText, language, type Prose } from './language.js';

/** Returns a signal of an `en.md` file's content in the current language. The build has checked its shape. */
/* @__NO_SIDE_EFFECTS__ */
export function defineProse<Content extends object>({ id, content }: Prose): ReadonlySignal<Content> {
  return defineText(id, content as Content);
}

/**
 * Returns the content of `NAME.LANGUAGE.md` in the current language, or in English if that file does not exist.
 * `files` has the compiled files by path, and `name` may start with a folder.
 */
export function findProse<Content>(
  files: { readonly [path: string]: { readonly content: Content } },
  name: string,
): Content | undefined {
  const find = (code: string) => Object.entries(files).find(([path]) => path.endsWith(`/${name}.${code}.md`));
  return (find(language.value) ?? find('en'))?.[1].content;
}
