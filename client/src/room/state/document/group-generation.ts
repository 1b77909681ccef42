import { type NodeId, nextCounterValue } from '@quorate/protocols/core';
import { computeEncodedLength } from '@quorate/protocols/encoding';
import { initialProgress } from '../../../api/labs.js';
import { findGroupOf, moveToGroup } from '../../../api/seating.js';
import type { GroupAssignment, GroupWork } from '../../../api/types.js';
import type { RoomDocument } from './document.js';
import { type GroupDocument, type GroupDocumentVersion, lowestRank } from './group-document.js';
import { getCurrentKey, listDistrusted, reassignAnswers } from './replaced-keys.js';
import { findSpare } from './spares.js';

/* A member can sign anything into its group's document, so its removal starts a new generation of that document. */

/** Correct members never reach this version or revision number. */
const maxInheritedCounter = 1_000_000;
/** Correct answers are shorter than this. Longer ones could fill the new document. */
const maxInheritedAnswerBytes = 160;

export function getGeneration({ generations }: GroupAssignment, group: number): number {
  return generations?.find(({ number }) => number === group)?.generation ?? 0;
}

/** Frees the seats of removed tabs, and starts a new generation wherever they have worked. */
export function revokeSeats(work: GroupWork, removed: readonly NodeId[]): GroupWork {
  const groups = removed.reduce((rest, node) => moveToGroup(rest, node, null), work.groups);
  return { ...startGenerations(work, removed), groups };
}

/** Starts a new generation in every group in which one of these tabs has worked. */
function startGenerations(work: GroupWork, removed: readonly NodeId[]): GroupWork {
  const { assignment, groups, formerSeats = [] } = work;
  if (assignment === null) return work;
  const { generations = [] } = assignment;
  const affected = new Set([
    ...removed.flatMap((node) => findGroupOf(groups, node)?.number ?? []),
    ...formerSeats.flatMap(({ node, numbers }) => (removed.includes(node) ? numbers : [])),
  ]);
  const started = [...affected].map((number) => ({
    number,
    generation: nextCounterValue(getGeneration(assignment, number)),
  }));
  const kept = generations.filter(({ number }) => !affected.has(number));
  const checkpoints = assignment.checkpoints?.filter(({ number }) => !affected.has(number)) ?? [];
  return { ...work, assignment: { ...assignment, checkpoints, generations: [...kept, ...started] } };
}

/**
 * Returns what a generation takes from an earlier one. That is the whole activity if no former member has taken part
 * in it, and otherwise the round or step, the verdicts and the remaining members' answers.
 */
export function inheritProgress(
  room: RoomDocument,
  { document: { generation: _, ...earlier }, signer }: GroupDocumentVersion,
): Partial<GroupDocument> {
  const { host, groupWork } = room;
  const { number, version, lab, lesson, answers, runs } = earlier;
  const { activity, move } = groupWork?.assignment ?? {};
  const members = groupWork?.groups.find((group) => group.number === number)?.members ?? [];
  const advance = (counter: number): number => Math.min(counter, maxInheritedCounter) + 1;
  const inheritCounters = (before: { readonly revision: number; readonly move: number }) => ({
    revision: advance(before.revision),
    move: before.move === move?.serial ? before.move : 0,
  });
  const isTrusted = (node: NodeId): boolean => node === host || members.includes(getCurrentKey(room, node));
  const common = {
    ...lowestRank,
    isCalling: earlier.isCalling,
    version: advance(version),
    answers: reassignAnswers(room, answers).filter(
      (answer) => members.includes(answer.node) && computeEncodedLength(answer) <= maxInheritedAnswerBytes,
    ),
  };
  const authors = [...earlier.authors, signer];
  const servers = (runs.at(-1)?.servers ?? []).map((node) => findSpare(room, node)?.holder ?? node);
  const involved = [...authors, ...(lab?.players ?? []), ...servers];
  // Progress is counted as after a restart, so that a returning member's old version cannot replace later rounds.
  if (involved.every(isTrusted))
    return { ...earlier, ...common, authors, progress: lab?.round ?? lesson?.step ?? 0 };
  if (activity?.kind === 'lesson' && lesson !== null)
    return { ...common, progress: lesson.step, lesson: { ...lesson, ...inheritCounters(lesson) } };
  if (activity?.kind !== 'lab' || lab === null) return common;
  const { round, verdicts, solved = [] } = lab;
  const phase = lab.phase === 'finished' && verdicts[round - 1] ? 'finished' : 'predict';
  return {
    ...common,
    progress: round,
    lab: { ...initialProgress, ...inheritCounters(lab), round, phase, verdicts, solved },
  };
}

/** Returns the results with which a group starts a lab again. Those of a document with a removed author may be forged. */
export function inheritResults(
  room: RoomDocument,
  { document: { lab, authors }, signer }: GroupDocumentVersion,
): Partial<GroupDocument> {
  const distrusted = listDistrusted(room);
  if (!lab?.solved?.length || [...authors, signer].some((node) => distrusted.includes(node))) return {};
  const { solved } = lab;
  const verdicts = lab.verdicts.map((verdict, i) => (solved.includes(i + 1) ? verdict : null));
  // `GroupSync` signs an inherited version above 0, which then reaches the members who missed those rounds.
  return { version: 1, lab: { ...initialProgress, verdicts, solved } };
}

/** Returns the progress from which a member without the group's document starts. Any signed version replaces it. */
export function restoreCheckpoint({ groupWork }: RoomDocument, group: number): Partial<GroupDocument> {
  const checkpoint = groupWork?.assignment?.checkpoints?.find(({ number }) => number === group);
  if (checkpoint === undefined) return {};
  const { revision, round, move, verdicts, solved = [] } = checkpoint;
  return {
    lab: {
      ...initialProgress,
      revision: Math.min(revision, maxInheritedCounter),
      round,
      move,
      verdicts,
      solved,
    },
  };
}
