/** The prefix of `window.name` that marks a tab opened by `openExtraTab`. The name survives reloads. */
const namePrefix = 'quorate-extra-';

/** Opens a tab that only adds a node, and has no user of its own. Returns false if the browser blocks it. */
export function openExtraTab(url: string): boolean {
  return window.open(url, namePrefix + url) !== null;
}

/** Returns whether `openExtraTab` opened this tab. */
export function isExtraTab(): boolean {
  return window.name.startsWith(namePrefix);
}
