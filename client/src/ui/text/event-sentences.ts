import { getOwn } from '@quorate/protocols/core';
import { formatNumber } from './sentence.js';

/** The named fields of a logged event, whose values are inserted into the sentence that describes it. */
export type EventFields = { readonly [key: string]: string | number | boolean | null };

/** Returns the display name for a node ID. */
export type NodeNameLookup = (node: string) => string;

/**
 * Turns a logged protocol event into a sentence. `me` is the name of the node that reported the event, `data`
 * holds the event's fields, and `name` converts node IDs to names.
 */
export type EventSentenceFormatter = (me: string, data: EventFields, name: NodeNameLookup) => string;

export type EventSentenceFormatters = { readonly [code: string]: EventSentenceFormatter };

/**
 * Returns the table of event sentences unchanged, with a wider type. The type requires a translation to cover
 * every event code, and lets it use arguments that the English sentence ignores.
 */
export function defineSentences<Code extends string>(
  sentences: Record<Code, EventSentenceFormatter>,
): Readonly<Record<Code, EventSentenceFormatter>> {
  return sentences;
}

/** Formats one field of a logged event as text. Returns a dash if the field is missing. */
export function formatEventField(data: EventFields, key: string): string {
  const value = data[key];
  if (value === undefined || value === null) return '–';
  return typeof value === 'number' ? formatNumber(value) : String(value);
}

/** Returns the display name of the node whose ID is in the field `key`, or a dash if the field is missing. */
export function getNodeNameFromField(data: EventFields, key: string, name: NodeNameLookup): string {
  const value = data[key];
  return typeof value === 'string' ? name(value) : '–';
}

/**
 * Looks up the text for a logged event's `reason` code. Returns the code itself if the table has no entry for
 * it.
 */
export function getReasonText(words: { readonly [reasonText: string]: string }, data: EventFields): string {
  const code = formatEventField(data, 'reason');
  return getOwn(words, code) ?? code;
}

/**
 * Looks up the text for a rejection's `reason` code and inserts the name of the rejected node (the field
 * `to`). Returns the code itself if the table has no entry for it.
 */
export function getRejectionReasonText(
  words: { readonly [reasonText: string]: (to: string) => string },
  data: EventFields,
  name: NodeNameLookup,
): string {
  const code = formatEventField(data, 'reason');
  return getOwn(words, code)?.(getNodeNameFromField(data, 'to', name)) ?? code;
}

/**
 * Formats the range between the numeric fields `first` and `last` with the given function. Returns a dash if
 * `last` is missing.
 */
export function formatRangeFromFields(
  data: EventFields,
  first: string,
  last: string,
  words: (first: number, last: number) => string,
): string {
  const to = data[last];
  const from = data[first] ?? to;
  return typeof from === 'number' && typeof to === 'number' ? words(from, to) : '–';
}

/** Returns the display names for a field that contains space-separated node IDs. */
export function getNodeNamesFromField(
  data: EventFields,
  key: string,
  name: NodeNameLookup,
): readonly string[] {
  const value = data[key];
  return typeof value === 'string' && value !== '' ? value.split(' ').map(name) : [];
}

/**
 * Returns the names of the nodes that reported a logged event. That is only `me`, unless identical reports
 * from several nodes were merged.
 */
export function getReportingNodeNames(me: string, d: EventFields, name: NodeNameLookup): readonly string[] {
  const names = getNodeNamesFromField(d, 'nodes', name);
  return names.length > 1 ? names : [me];
}
