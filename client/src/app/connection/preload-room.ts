import { language } from '../../ui/text/language.js';

/**
 * Starts to download what a tab needs right after joining, from the lists that the build has put into the page. Call
 * it only once the server has responded, because a browser never retries a module that has failed to load.
 */
export function preloadRoom(): void {
  preloadFiles(`#room-files, #translation-files-${language.peek()}`);
}

/** Starts to download the files of the build's lists that match a selector. */
export function preloadFiles(lists: string): void {
  for (const list of document.querySelectorAll<HTMLTemplateElement>(lists))
    document.head.append(list.content);
}
