/** Preferences that could not be written to `localStorage`. They are kept in memory until the page closes. */
const memoryFallback = new Map<string, string>();

/** Returns the preference stored under `key`, or null if there is none. */
export function loadPreference(key: string): string | null {
  try {
    return memoryFallback.get(key) ?? localStorage.getItem(key);
  } catch {
    // Accessing `localStorage` throws if the browser blocks storage for this page.
    return null;
  }
}

/** Stores a preference in `localStorage`, or in memory if storage is unavailable. A null value deletes it. */
export function savePreference(key: string, value: string | null): void {
  memoryFallback.delete(key);
  try {
    if (value === null) localStorage.removeItem(key);
    else localStorage.setItem(key, value);
  } catch {
    if (value !== null) memoryFallback.set(key, value);
  }
}
