import {
  type Epoch,
  evictOldest,
  getEpochAtIndex,
  type Index,
  type Observation,
} from '@quorate/protocols/core';
import { internalEntryKinds, type TraceEvent } from '@quorate/runtime/trace';
import { summarizeCommand } from '../narration/command-entry.js';
import type { EntryContent, NodeView, TrackedMessage } from './state.js';

/** Maximum number of overwritten entries to remember for one node. */
const maxOverwritten = 16;
const maxEntries = 64;

/** Returns the highest index at which a node has a log entry or an accepted value. */
export function getLogLength({ lastIndex, accepted }: Observation): Index {
  return Math.max(lastIndex, accepted?.at(-1)?.[0] ?? 0);
}

/** Returns the epoch of a node's entry or accepted value, or undefined if it has none or a snapshot covers it. */
export function findEntryEpoch(state: Observation, index: Index): Epoch | undefined {
  const accepted = state.accepted?.find(([slot]) => slot === index);
  if (accepted !== undefined) return accepted[1];
  return index < state.firstIndex || index > state.lastIndex ? undefined : getEpochAtIndex(state, index);
}

/** Returns a node's overwritten entries after it has reported a new state. */
export function trackOverwrites(
  { observation: before, overwritten }: NodeView,
  after: Observation | null | undefined,
): NodeView['overwritten'] {
  if (before === null || after == null) return overwritten;
  const length = getLogLength(before);
  const count = Math.min(maxOverwritten, length - Math.max(before.commitIndex, after.firstIndex - 1));
  const lost = Array.from({ length: count }, (_, i) => length - i).flatMap((index) => {
    const epoch = findEntryEpoch(before, index);
    return epoch === undefined || epoch === findEntryEpoch(after, index) ? [] : [[index, epoch] as const];
  });
  if (lost.length === 0) return overwritten;
  const next = new Map([...(overwritten ?? []), ...lost]);
  evictOldest(next, maxOverwritten);
  return next;
}

/** Returns a node's entries after it has reported more of them. */
export function trackEntries(
  node: NodeView,
  { entries, internal = [], members = [] }: Extract<TraceEvent, { readonly type: 'entryText' }>,
): ReadonlyMap<string, EntryContent> {
  const next = new Map(node.entries);
  for (const [index, epoch, author, command, request] of entries)
    next.set(`${index}/${epoch}`, { text: summarizeCommand(command), request: `${author} ${request}` });
  for (const [index, epoch, kind] of internal) next.set(`${index}/${epoch}`, { kind });
  for (const [index, epoch, current, target] of members)
    next.set(`${index}/${epoch}`, { kind: 'configuration', members: { current, next: target } });
  evictOldest(next, maxEntries);
  return next;
}

/** Returns what a message carries, or undefined if its sender has not reported that. */
export function findSentContent({ info }: TrackedMessage): EntryContent | undefined {
  const { value, entry } = info.summary;
  if (typeof value === 'string') return { text: summarizeCommand(value) };
  const kind = internalEntryKinds.find((each) => each === entry);
  return kind && { kind };
}
