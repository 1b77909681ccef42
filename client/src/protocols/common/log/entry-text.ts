import type { Index, Observation } from '@quorate/shared/core';
import { getLogCell, type LogCell } from '../../../model/layout/log-strip.js';
import type { Narration } from '../../../model/narration/narration-state.js';
import { redact } from '../../../ui/redaction/redact.js';
import type { Wording } from '../../protocol-text.js';
import { findEntryContent } from './merged-log.js';
import { logText } from './text.js';

/** Protocol-specific rules for displaying a log entry. */
export type EntryRules = {
  /**
   * Returns the label to show below an entry's content, such as its zxid, or null to show the entry's epoch.
   */
  readonly formatId?: (observation: Observation, index: Index) => string | null;
};

/** One entry of one node's log. */
export type NodeLogEntry = {
  readonly observation: Observation;
  readonly index: Index;
  readonly cell: Extract<LogCell, { readonly kind: 'entry' }>;
};

/** Returns the entry at `index` in each log that has one. */
export function findEntriesAtIndex(logs: readonly Observation[], index: Index): readonly NodeLogEntry[] {
  return logs.flatMap((observation) => {
    const cell = getLogCell(observation, index);
    return cell.kind === 'entry' ? { observation, index, cell } : [];
  });
}

/** Returns an entry's redacted command, or its kind if it has no command. */
export function formatEntryContent(narration: Narration, { observation, index }: NodeLogEntry): string {
  const content = findEntryContent(narration, observation, index);
  return typeof content === 'string' ? logText.value.contents[content] : redact(content.text);
}

/**
 * Describes in one line what the logs of `nodeCount` nodes hold at one index, or returns null if they hold
 * nothing. If they conflict, it describes each side. `ownCommand` is this tab's command at that index.
 */
export function describeEntriesAtIndex(
  held: readonly NodeLogEntry[],
  context: {
    readonly narration: Narration;
    readonly wording: Wording;
    readonly nodeCount: number;
    readonly ownCommand: string | undefined;
  },
): string | null {
  const { narration, wording, nodeCount, ownCommand } = context;
  const text = logText.value.table;
  const sides = groupEqualEntries(narration, held).map(({ entry, count }) => ({
    index: entry.index,
    explanation: explainEntry(narration, entry),
    content: formatEntryContent(narration, entry),
    epoch: wording.epochLabel(entry.cell.epoch),
    state: entry.cell.committed ? wording.committedEntry : wording.uncommittedEntry,
    count,
  }));
  const [first] = sides;
  if (first === undefined) return null;
  if (sides.length > 1)
    return text.conflict(
      first.index,
      sides.map(({ content, epoch, state, count }) => text.conflictingEntry(content, epoch, state, count)),
    );
  return [
    text.entry(first.index, first.epoch),
    ownCommand === undefined ? first.content : text.command(redact(ownCommand)),
    ...(narration.duplicates.has(first.index) ? [logText.value.contents.duplicate] : []),
    text.held(first.count, nodeCount),
    first.state,
    ...(ownCommand === undefined && first.explanation !== null ? [first.explanation] : []),
  ].join(' · ');
}

/** Explains the purpose of an entry such as a no-op. Returns null for a user's command. */
function explainEntry(narration: Narration, { observation, index }: NodeLogEntry): string | null {
  const content = findEntryContent(narration, observation, index);
  return typeof content === 'string' ? logText.value.contentDescriptions[content] : null;
}

/**
 * Groups the nodes' copies of the same log entry and counts them. Each group's `entry` is a committed copy if
 * there is one, and otherwise the copy with the highest epoch.
 */
function groupEqualEntries(
  narration: Narration,
  held: readonly NodeLogEntry[],
): readonly { readonly entry: NodeLogEntry; readonly count: number }[] {
  const groups = new Map<string | number, { entry: NodeLogEntry; count: number }>();
  const bestFirst = held.toSorted(
    (a, b) => Number(b.cell.committed) - Number(a.cell.committed) || b.cell.epoch - a.cell.epoch,
  );
  for (const entry of bestFirst) {
    const { observation, index, cell } = entry;
    const content = findEntryContent(narration, observation, index);
    const value = typeof content === 'string' ? content : `${content.author} ${content.request}`;
    // Acceptors may hold the same value under different ballots.
    const key = observation.accepted === undefined ? cell.epoch : value;
    const group = groups.get(key) ?? { entry, count: 0 };
    groups.set(key, { ...group, count: group.count + 1 });
  }
  return [...groups.values()];
}
