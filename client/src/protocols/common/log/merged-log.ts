import { type Epoch, getEpochAtIndex, type Index, type NodeId, type Observation } from '@quorate/shared/core';
import type { InternalLogEntryKind } from '@quorate/shared/trace';
import { type CommandLogEntry, isSameRequest } from '../../../model/narration/command-entry.js';
import { getCommittedEntry } from '../../../model/narration/log-entries.js';
import type { Narration, NodeStateForNarration } from '../../../model/narration/narration-state.js';

/**
 * The kind of a log entry that holds no user command, such as a no-op. `internal` means that the kind is
 * unknown.
 */
export type InternalContent = InternalLogEntryKind | 'internal';

/**
 * Part of a log for display: either one entry with a user's command, or `count` consecutive internal entries
 * of the same kind.
 */
export type LogSegment =
  | { readonly kind: 'command'; readonly entry: CommandLogEntry; readonly isCommitted: boolean }
  | {
      readonly kind: 'internal';
      readonly content: InternalContent;
      readonly first: Index;
      readonly count: number;
    };

/** One of the suffixes that follow the point where the nodes' logs diverge. */
export type LogBranch = {
  readonly segments: readonly LogSegment[];
  /** The nodes that store every command of this branch of the log. */
  readonly upToDate: readonly NodeId[];
  readonly behind: readonly NodeId[];
};

/**
 * All nodes' logs merged into their common prefix and the branches that follow it. If the logs do not
 * diverge, a single branch holds the uncommitted entries.
 */
export type MergedLog = {
  readonly commonPrefix: readonly LogSegment[];
  readonly branches: readonly LogBranch[];
};

type Log = { readonly node: NodeId; readonly observation: Observation; readonly last: Index };

/**
 * Merges the logs of the given nodes into a common prefix and branches. For a crashed node, only the entries
 * on its disk count.
 */
export function mergeLogs(narration: Narration, nodes: readonly NodeId[]): MergedLog {
  const logs = nodes.flatMap((node) => logOf(node, narration.members.get(node)));
  const divergenceOf = (a: Log, b: Log): Index | null => firstDivergence(narration, a, b);
  // The logs that are not a prefix of a longer log.
  const tips: Log[] = [];
  for (const log of logs.toSorted((a, b) => b.last - a.last))
    if (tips.every((tip) => divergenceOf(tip, log) !== null)) tips.push(log);
  const mostCommitted = logs.toSorted((a, b) => b.observation.commitIndex - a.observation.commitIndex)[0];
  const main = tips.find((tip) => mostCommitted !== undefined && divergenceOf(tip, mostCommitted) === null);
  if (main === undefined) return { commonPrefix: [], branches: [] };
  // A divergent suffix is not shown if it holds only internal entries.
  const others = tips.flatMap((tip) => {
    const from = tip === main ? null : divergenceOf(main, tip);
    return from !== null && segmentsOf(narration, tip, from).some(isCommandSegment) ? [{ tip, from }] : [];
  });
  const all = segmentsOf(narration, main, 1);
  const open = all.filter(isCommandSegment).find(({ isCommitted }) => !isCommitted);
  if (others.length === 0 && open === undefined) return { commonPrefix: all, branches: [] };
  const from =
    others.length === 0 ? (open?.entry.index ?? 1) : Math.min(...others.map((other) => other.from));
  const shown = [main, ...others.map(({ tip }) => tip)];
  const branches = shown.map((tip): LogBranch => {
    const segments = segmentsOf(narration, tip, from);
    const has = (log: Log): boolean =>
      log.last >= from &&
      segments.filter(isCommandSegment).every(({ entry }) => entryAt(narration, log, entry.index) === entry);
    const its = logs.filter((log) => shown.find((each) => divergenceOf(each, log) === null) === tip);
    const names = (some: readonly Log[]): readonly NodeId[] => some.map(({ node }) => node);
    return {
      segments,
      upToDate: names(its.filter(has)),
      behind: names(its.filter((log) => !has(log))),
    };
  });
  const placeOf = ({ upToDate }: LogBranch): number => nodes.indexOf(upToDate[0] ?? '');
  return {
    commonPrefix: segmentsOf(narration, main, 1, from - 1),
    branches: branches.sort((a, b) => placeOf(a) - placeOf(b)),
  };
}

function isCommandSegment(piece: LogSegment): piece is Extract<LogSegment, { readonly kind: 'command' }> {
  return piece.kind === 'command';
}

function logOf(node: NodeId, member: NodeStateForNarration | undefined): readonly Log[] {
  const observation = member?.observation ?? null;
  if (member === undefined || observation === null) return [];
  const last = Math.max(observation.lastIndex, observation.accepted?.at(-1)?.[0] ?? 0);
  const durable = observation.detail['durableIndex'];
  return [
    { node, observation, last: member.isUp || typeof durable !== 'number' ? last : Math.min(last, durable) },
  ];
}

/** Returns the first index at which two logs differ, or null if one log is a prefix of the other. */
function firstDivergence(narration: Narration, a: Log, b: Log): Index | null {
  const changes = [a, b].flatMap(({ observation }) => [
    observation.firstIndex,
    observation.commitIndex + 1,
    ...observation.logEpochs.map(([first]) => first),
    ...(observation.accepted ?? []).map(([slot]) => slot),
  ]);
  const entries = [...narration.uncommitted.values()].map(({ index }) => index);
  // The result of the comparison can change only at these indexes.
  const places = [...new Set([...changes, ...entries])].sort((one, other) => one - other);
  return places.find((index) => !hasSameEntry(narration, a, b, index)) ?? null;
}

function hasSameEntry(narration: Narration, a: Log, b: Log, index: Index): boolean {
  if (index <= a.observation.commitIndex && index <= b.observation.commitIndex) return true;
  const [one, other] = [epochIn(a, index), epochIn(b, index)];
  if (one === other) return true;
  const covered = [a, b].find(({ observation }) => index < observation.firstIndex);
  if (covered === undefined && (one === null || other === null)) return true;
  const [entry, its] = [entryAt(narration, a, index), entryAt(narration, b, index)];
  // A snapshot does not record its entries, so assume a match if the other log has no command at this index.
  if (covered !== undefined) return entry === its || (covered === a ? its : entry) === undefined;
  return entry !== undefined && entry === its;
}

/** Returns the epoch of the entry at `index`, or null if the log has no such entry. */
function epochIn({ observation, last }: Omit<Log, 'node'>, index: Index): Epoch | null {
  const accepted = observation.accepted?.find(([slot]) => slot === index);
  if (accepted !== undefined) return accepted[1];
  return index < observation.firstIndex || index > Math.min(last, observation.lastIndex)
    ? null
    : getEpochAtIndex(observation, index);
}

/** Returns what a node last reported at `index` of its log, whether or not it is on disk. */
export function findEntryContent(
  narration: Narration,
  observation: Observation,
  index: Index,
): CommandLogEntry | InternalContent {
  return contentAt(narration, { observation, last: observation.lastIndex }, index);
}

function contentAt(
  narration: Narration,
  log: Omit<Log, 'node'>,
  index: Index,
): CommandLogEntry | InternalContent {
  const kinds = narration.internalEntries.get(index);
  // A snapshot does not record the epochs of its entries, so assume the last one that was reported.
  const epoch = epochIn(log, index) ?? [...(kinds?.keys() ?? [])].at(-1) ?? 0;
  return entryAt(narration, log, index) ?? kinds?.get(epoch) ?? 'internal';
}

/** Returns the command entry that the log holds at `index`, if any. */
function entryAt(narration: Narration, log: Omit<Log, 'node'>, index: Index): CommandLogEntry | undefined {
  const committed = getCommittedEntry(narration, index);
  if (index <= log.observation.commitIndex) return committed;
  const epoch = epochIn(log, index);
  if (epoch === null || committed?.epoch === epoch) return epoch === null ? undefined : committed;
  const entry = narration.uncommitted.get(`${index}/${epoch}`);
  // A new leader may propose the same command again under its own ballot.
  const isReproposed = index > log.observation.lastIndex && entry !== undefined && committed !== undefined;
  return isReproposed && isSameRequest(entry, committed) ? committed : entry;
}

/** Returns the segments of a log between the indexes `from` and `to`, inclusive. */
function segmentsOf(narration: Narration, log: Log, from: Index, to = log.last): readonly LogSegment[] {
  const last = Math.min(to, log.last);
  const known = new Set([
    ...narration.committed.keys(),
    ...narration.duplicates.keys(),
    ...narration.internalEntries.keys(),
    ...[...narration.uncommitted.values()].map(({ index }) => index),
  ]);
  const segments: LogSegment[] = [];
  const addInternal = (content: InternalContent, first: Index, end: Index): void => {
    if (end <= first) return;
    const before = segments.at(-1);
    const continues = before?.kind === 'internal' && before.content === content;
    if (continues) segments[segments.length - 1] = { ...before, count: end - before.first };
    else segments.push({ kind: 'internal', content, first, count: end - first });
  };
  let next = from;
  for (const index of [...known].filter((each) => each >= from && each <= last).sort((a, b) => a - b)) {
    addInternal('internal', next, index);
    next = index + 1;
    const entry = contentAt(narration, log, index);
    if (typeof entry === 'string') addInternal(entry, index, next);
    else
      segments.push({ kind: 'command', entry, isCommitted: getCommittedEntry(narration, index) === entry });
  }
  addInternal('internal', next, last + 1);
  return segments;
}
