import { quorateVersion } from '@quorate/shared/core';

const key = 'v';

/**
 * Adds the current Quorate version to a query string, because another version may replay the same actions
 * differently.
 */
export function addVersionParam(search: string): string {
  const params = new URLSearchParams(search);
  params.set(key, quorateVersion);
  return `?${params}`;
}

/**
 * Returns the Quorate version recorded in a query string if it differs from the current one, and otherwise
 * null.
 */
export function findMismatchedVersionParam(search: string): string | null {
  const version = new URLSearchParams(search).get(key);
  return version === quorateVersion ? null : version;
}
