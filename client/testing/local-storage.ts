import { vi } from 'vitest';

/** Replaces `localStorage` with a stub that keeps its entries in `items`. `vi.unstubAllGlobals` restores it. */
export function stubLocalStorage(items = new Map<string, string>()): void {
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, value: string) => items.set(key, value),
    removeItem: (key: string) => items.delete(key),
  });
}
