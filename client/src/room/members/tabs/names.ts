import { clipTextToCodePoints, type NodeId } from '@quorate/protocols/core';
import { DisplayNameSchema, describeValidationIssues, signalingLimits } from '@quorate/runtime/wire';
import * as v from 'valibot';
import { QuorateError } from '../../../api/error.js';

/** Cyrillic and Greek letters that resemble, in either case, the Latin letter at the same index. */
const lookAlikes = 'авсԁенһіјкморѕтхуαβεηικμνορτχυζ';
const latin = 'abcdehhijkmopstxyabehikmnoptxyz';

/** Returns a key that is equal for names that differ only in case, width, spacing, and invisible or look-alike characters. */
export function normalizeNameForComparison(name: string): string {
  return name
    .replace(/[\p{Cf}\p{Default_Ignorable_Code_Point}]/gu, '')
    .normalize('NFKD')
    .replace(/[\s\u2800]/gu, '')
    .toLowerCase()
    .replace(/./g, (letter) => latin[lookAlikes.indexOf(letter)] ?? letter);
}

/**
 * Assigns each tab a display name that is unique in the room. The first tab in `tabs` keeps a contested name,
 * and later ones become "Ada (2)", "Ada (3)" and so on. Every tab computes the same result from the same
 * list.
 */
export function assignUniqueNames(
  tabs: readonly { readonly id: NodeId; readonly name: string }[],
): ReadonlyMap<NodeId, string> {
  const taken = new Set<string>();
  const names = new Map<NodeId, string>();
  for (const { id, name } of tabs) {
    let unique = name;
    for (let count = 2; taken.has(normalizeNameForComparison(unique)); count++)
      unique = withSuffix(name, ` (${count})`);
    taken.add(normalizeNameForComparison(unique));
    names.set(id, unique);
  }
  return names;
}

function withSuffix(name: string, suffix: string): string {
  return clipTextToCodePoints(name, signalingLimits.maxNameCodePoints - suffix.length) + suffix;
}

/** Validates and normalises a display name. Throws `bad-name`; scripts can pass a value of any type. */
export function checkDisplayName(given: string): string {
  const name = v.safeParse(DisplayNameSchema, given);
  if (name.success) return name.output;
  throw new QuorateError('bad-name', `The ${describeValidationIssues(name.issues, 'name')}.`);
}
