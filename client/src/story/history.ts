import { type Index, type NodeId, type Observation, type Reign, reignAt } from '@quorate/shared/core';
import type { Member, Story } from './story.js';
import { isSameRequest, type Word } from './word.js';

/**
 * Part of a log for display: either one entry with a user's command, or `count` consecutive internal entries,
 * such as a leader's no-op or the opening of a session.
 */
export type Piece =
  | { readonly kind: 'word'; readonly word: Word; readonly isDecided: boolean }
  | { readonly kind: 'wordless'; readonly first: Index; readonly count: number };

/** One of the suffixes that follow the point where the nodes' logs diverge. */
export type Branch = {
  readonly pieces: readonly Piece[];
  /**
   * `upToDate` lists the nodes that store every command of this branch, and `behind` those that store only a
   * prefix.
   */
  readonly at: readonly NodeId[];
  readonly behind: readonly NodeId[];
};

/**
 * All nodes' logs merged into their common prefix and the branches that follow it. If the logs do not
 * diverge, a single branch holds the uncommitted entries.
 */
export type History = { readonly beginning: readonly Piece[]; readonly branches: readonly Branch[] };

type Log = { readonly node: NodeId; readonly of: Observation; readonly last: Index };

/**
 * Merges the logs of the given nodes into a common prefix and branches. For a crashed node, only the entries
 * on its disk count.
 */
export function historyOf(story: Story, nodes: readonly NodeId[]): History {
  const logs = nodes.flatMap((node) => logOf(node, story.members.get(node)));
  const partAt = (a: Log, b: Log): Index | null => firstApart(story, a, b);
  // The logs that are not a prefix of a longer log.
  const tips: Log[] = [];
  for (const log of logs.toSorted((a, b) => b.last - a.last))
    if (tips.every((tip) => partAt(tip, log) !== null)) tips.push(log);
  const surest = logs.toSorted((a, b) => b.of.commitIndex - a.of.commitIndex)[0];
  const main = tips.find((tip) => surest !== undefined && partAt(tip, surest) === null);
  if (main === undefined) return { beginning: [], branches: [] };
  // A divergent suffix is not shown if it holds only internal entries.
  const others = tips.flatMap((tip) => {
    const from = tip === main ? null : partAt(main, tip);
    return from !== null && piecesOf(story, tip, from).some(isWord) ? [{ tip, from }] : [];
  });
  const all = piecesOf(story, main, 1);
  const open = all.filter(isWord).find(({ isDecided }) => !isDecided);
  if (others.length === 0 && open === undefined) return { beginning: all, branches: [] };
  const from = others.length === 0 ? (open?.word.index ?? 1) : Math.min(...others.map((other) => other.from));
  const shown = [main, ...others.map(({ tip }) => tip)];
  const branches = shown.map((tip): Branch => {
    const pieces = piecesOf(story, tip, from);
    const has = (log: Log): boolean =>
      log.last >= from && pieces.filter(isWord).every(({ word }) => wordIn(story, log, word.index) === word);
    const its = logs.filter((log) => shown.find((each) => partAt(each, log) === null) === tip);
    const names = (some: readonly Log[]): readonly NodeId[] => some.map(({ node }) => node);
    return {
      pieces,
      at: names(its.filter(has)),
      behind: names(its.filter((log) => !has(log))),
    };
  });
  const placeOf = ({ at }: Branch): number => nodes.indexOf(at[0] ?? '');
  return {
    beginning: piecesOf(story, main, 1, from - 1),
    branches: branches.sort((a, b) => placeOf(a) - placeOf(b)),
  };
}

function isWord(piece: Piece): piece is Extract<Piece, { readonly kind: 'word' }> {
  return piece.kind === 'word';
}

function logOf(node: NodeId, member: Member | undefined): readonly Log[] {
  const of = member?.observation ?? null;
  if (member === undefined || of === null) return [];
  const last = Math.max(of.lastIndex, of.accepted?.at(-1)?.[0] ?? 0);
  const durable = of.detail['durableIndex'];
  return [{ node, of, last: member.isUp || typeof durable !== 'number' ? last : Math.min(last, durable) }];
}

/** Returns the first index at which two logs differ, or null if one log is a prefix of the other. */
function firstApart(story: Story, a: Log, b: Log): Index | null {
  const changes = [a, b].flatMap(({ of }) => [
    of.firstIndex,
    of.commitIndex + 1,
    ...of.logReigns.map(([first]) => first),
    ...(of.accepted ?? []).map(([slot]) => slot),
  ]);
  const words = [...story.waiting.values()].map(({ index }) => index);
  // The result of the comparison can change only at these indexes.
  const places = [...new Set([...changes, ...words])].sort((one, other) => one - other);
  return places.find((index) => !isSame(story, a, b, index)) ?? null;
}

function isSame(story: Story, a: Log, b: Log, index: Index): boolean {
  if (index <= a.of.commitIndex && index <= b.of.commitIndex) return true;
  const [one, other] = [reignIn(a, index), reignIn(b, index)];
  if (one === other) return true;
  const covered = [a, b].find(({ of }) => index < of.firstIndex);
  if (covered === undefined && (one === null || other === null)) return true;
  const [word, its] = [wordIn(story, a, index), wordIn(story, b, index)];
  // A snapshot does not record its entries, so assume a match if the other log has no command at this index.
  if (covered !== undefined) return word === its || (covered === a ? its : word) === undefined;
  return word !== undefined && word === its;
}

/** Returns the epoch of the entry at `index`, or null if the log has no such entry. */
function reignIn({ of, last }: Log, index: Index): Reign | null {
  const accepted = of.accepted?.find(([slot]) => slot === index);
  if (accepted !== undefined) return accepted[1];
  return index < of.firstIndex || index > Math.min(last, of.lastIndex) ? null : reignAt(of, index);
}

/** Returns the command entry that the log holds at `index`, if any. */
function wordIn(story: Story, log: Log, index: Index): Word | undefined {
  const decided = story.decided.get(index);
  if (index <= log.of.commitIndex) return decided;
  const reign = reignIn(log, index);
  if (reign === null || decided?.reign === reign) return reign === null ? undefined : decided;
  const word = story.waiting.get(`${index}/${reign}`);
  // A new Multi-Paxos leader proposes the same command again under its own ballot.
  const isAgain = index > log.of.lastIndex && word !== undefined && decided !== undefined;
  return isAgain && isSameRequest(word, decided) ? decided : word;
}

/** Returns the segments of a log between the indexes `from` and `to`, inclusive. */
function piecesOf(story: Story, log: Log, from: Index, to = log.last): readonly Piece[] {
  const places = new Set([...story.decided.keys(), ...[...story.waiting.values()].map(({ index }) => index)]);
  const words = [...places]
    .filter((index) => index >= from && index <= to)
    .sort((a, b) => a - b)
    .flatMap((index) => wordIn(story, log, index) ?? []);
  const pieces: Piece[] = [];
  let next = from;
  const passTo = (index: Index): void => {
    if (index > next) pieces.push({ kind: 'wordless', first: next, count: index - next });
    next = index + 1;
  };
  for (const word of words) {
    passTo(word.index);
    pieces.push({ kind: 'word', word, isDecided: story.decided.get(word.index) === word });
  }
  passTo(Math.min(to, log.last) + 1);
  return pieces;
}
