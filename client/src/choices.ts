/** Holds the preferences that `localStorage` refused, until the page closes. */
const unkept = new Map<string, string>();

/** Returns the preference stored under `key`, or null if there is none. */
export function recall(key: string): string | null {
  try {
    return unkept.get(key) ?? localStorage.getItem(key);
  } catch {
    // Accessing `localStorage` throws if the browser blocks storage for this page.
    return null;
  }
}

/** Stores a preference in `localStorage`, or in memory if storage is unavailable. A null value deletes it. */
export function remember(key: string, value: string | null): void {
  unkept.delete(key);
  try {
    if (value === null) localStorage.removeItem(key);
    else localStorage.setItem(key, value);
  } catch {
    if (value !== null) unkept.set(key, value);
  }
}
