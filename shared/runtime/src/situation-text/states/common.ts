import type { Epoch, QuorumVerdict, SafetyRule } from '@quorate/protocols/core';
import type { DurableState, Situation } from '../../situation/index.js';
import { type ProblemValues, refuse } from '../problems.js';
import { type Field, type FieldName, type NodeDraft, readEpoch } from '../syntax/draft.js';
import { isNothing } from '../syntax/keywords.js';
import { joinTokens } from '../syntax/tokens.js';

/** Turns the typed fields into each node's state, fills in what is left out, and refuses what is impossible. */
export type StateReader = {
  readonly fields: readonly FieldName[];
  read(
    nodes: readonly NodeDraft[],
    disabledRules: readonly SafetyRule[],
    quorums: QuorumVerdict,
  ): { readonly states: readonly DurableState[]; readonly values: Situation['values'] };
};

/** A node, with the line on which its state is refused. */
export type Located = { readonly name: string; readonly line: number };

export type TypedLog = Located & {
  readonly log: readonly Epoch[];
  readonly values: readonly (string | null)[];
};

export function describeConflict(
  node: Located,
  other: Located,
): Omit<ProblemValues['twoHistories'], 'epoch'> {
  return { name: node.name, other: other.name, otherLine: other.line };
}

/** Returns each node together with each node above it, so that a conflict is reported at the later line. */
export function listPairs<Node>(nodes: readonly Node[]): (readonly [Node, Node])[] {
  return nodes.flatMap((node, i) => nodes.slice(0, i).map((other) => [node, other] as const));
}

/** Reads a term or an epoch. Returns undefined if it is left out. */
export function readEpochField(field: Field | undefined): Epoch | undefined {
  if (field === undefined) return undefined;
  const { line, keyword, tokens } = field;
  if (tokens.length !== 1) refuse(line, { kind: 'missingNumber', text: keyword });
  return isNothing(tokens[0])
    ? undefined
    : readEpoch(joinTokens(tokens).replace(/^t(?=\d)|\.$/gi, ''), 0, line);
}

/** Returns the position of the first entry at which two logs differ, or the length of the shorter one. */
export function countCommonEntries(a: readonly Epoch[], b: readonly Epoch[]): number {
  const differing = a.findIndex((epoch, i) => epoch !== b[i]);
  return differing < 0 ? a.length : differing;
}

/** Returns the entries of earlier epochs, with which the leader of `epoch` began. */
export function getEntriesBefore(log: readonly Epoch[], epoch: Epoch): Epoch[] {
  return log.filter((each) => each < epoch);
}

/** Returns whether log `a` ends in a later epoch than `b`, or in the same one and is longer. */
export function isAhead(a: readonly Epoch[], b: readonly Epoch[]): boolean {
  return ((a.at(-1) ?? 0) - (b.at(-1) ?? 0) || a.length - b.length) > 0;
}

/** Returns the typed values by index and then by epoch. Calls `onConflict` if one entry has two. */
export function collectValues<Node extends TypedLog>(
  nodes: readonly Node[],
  onConflict: (node: Node, other: Node, position: number) => never,
): Situation['values'] {
  const found = new Map<string, { readonly node: Node; readonly entry: Situation['values'][number] }>();
  for (const node of nodes)
    node.log.forEach((epoch, i) => {
      const value = node.values[i] ?? null;
      if (value === null) return;
      const earlier = found.get(`${i} ${epoch}`);
      if (earlier === undefined) found.set(`${i} ${epoch}`, { node, entry: { index: i + 1, epoch, value } });
      else if (earlier.entry.value !== value) onConflict(node, earlier.node, i);
    });
  return [...found.values()].map(({ entry }) => entry).sort((a, b) => a.index - b.index || a.epoch - b.epoch);
}
