import { getOwn } from '@quorate/protocols/core';

/**
 * An invariant's display name and description. In English, `description` is null, and the description in the
 * protocol's definition is used instead.
 */
export type InvariantText = { readonly name: string; readonly description: string | null };

/** Builds the English table for invariants from their display names, keyed by their codes. */
export function createInvariantTexts(names: { readonly [code: string]: string }): {
  readonly [code: string]: InvariantText;
} {
  return Object.fromEntries(Object.entries(names).map(([code, name]) => [code, { name, description: null }]));
}

/** Returns an invariant's name and description. One without an entry in `table` is named after its code. */
export function describeInvariant(
  table: { readonly [code: string]: InvariantText },
  { invariant, description }: { readonly invariant: string; readonly description: string },
): { readonly name: string; readonly description: string } {
  const text = getOwn(table, invariant);
  const words = invariant.replaceAll('-', ' ');
  return {
    name: text?.name ?? words.charAt(0).toUpperCase() + words.slice(1),
    description: text?.description ?? description,
  };
}
