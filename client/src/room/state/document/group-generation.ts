import type { NodeId } from '@quorate/protocols/core';
import { initialProgress } from '../../../api/labs.js';
import type { GroupAssignment } from '../../../api/types.js';
import { listActiveServers, type RoomDocument } from './document.js';
import { type GroupDocument, type GroupDocumentVersion, lowestRank } from './group-document.js';
import { listNewResults } from './lab.js';
import { listDistrusted } from './replaced-keys.js';
import { findSpare } from './spares.js';

/* A member can sign anything into its group's document, so its removal starts a new generation of that document. */

/** Correct members never reach this version or revision number. */
const maxInheritedCounter = 1_000_000;

export function getGeneration({ generations }: GroupAssignment, group: number): number {
  return generations?.find(({ number }) => number === group)?.generation ?? 0;
}

/** Returns the fields that a new generation keeps from an earlier document. */
export type Inheritance = (earlier: GroupDocument, room: RoomDocument) => Partial<GroupDocument>;

/** Keeps the round, whose attempt starts again. The solved rounds are in the members' records. */
export const inheritLab: Inheritance = ({ lab, results }, room) => {
  if (lab === null || room.groupWork?.assignment?.activity.kind !== 'lab') return {};
  const { round } = lab;
  const isFinished = lab.phase === 'finished' && results.some((result) => result.round === round);
  return {
    lab: {
      ...initialProgress,
      ...inheritCounters(lab, room),
      round,
      phase: isFinished ? 'finished' : 'predict',
    },
    results: results.filter(({ isSolved }) => !isSolved),
  };
};

export const inheritLesson: Inheritance = ({ lesson, closed }, room) =>
  lesson === null || room.groupWork?.assignment?.activity.kind !== 'lesson'
    ? {}
    : { lesson: { ...lesson, ...inheritCounters(lesson, room) }, closed };

function inheritCounters(before: { readonly revision: number; readonly move: number }, room: RoomDocument) {
  const isLatestMove = before.move === room.groupWork?.assignment?.move?.serial;
  return { revision: advance(before.revision), move: isLatestMove ? before.move : 0 };
}

function advance(counter: number): number {
  return Math.min(counter, maxInheritedCounter) + 1;
}

/**
 * Returns what a generation takes from an earlier one. That is the whole activity if no distrusted key has taken part
 * in it, and otherwise what `inheritChanges` returns.
 */
export function inheritProgress(
  room: RoomDocument,
  { document, signer }: GroupDocumentVersion,
  inheritChanges: Inheritance,
): Partial<GroupDocument> {
  const { generation: _, ...earlier } = document;
  const distrusted = listDistrusted(room);
  const isTrusted = (node: NodeId): boolean => !distrusted.includes(findSpare(room, node)?.holder ?? node);
  const authors = [...earlier.authors, signer];
  const servers = earlier.runs.slice(-1).flatMap(listActiveServers);
  const involved = [...authors, ...(earlier.lab?.players ?? []), ...servers];
  const kept = involved.every(isTrusted) ? { ...earlier, authors } : inheritChanges(document, room);
  // Progress is counted as after a restart, so that a returning member's old version cannot replace later rounds.
  const progress = kept.lab?.round ?? kept.lesson?.step ?? 0;
  // What two members have agreed on still outranks what a member who missed it inherits.
  const witnessed = Math.min(earlier.witnessed, maxInheritedCounter);
  return { ...kept, ...lowestRank, progress, witnessed, version: advance(earlier.version) };
}

/** Returns the progress from which a member without the group's document starts. Any signed version replaces it. */
export function restoreCheckpoint({ groupWork }: RoomDocument, group: number): Partial<GroupDocument> {
  const checkpoint = groupWork?.assignment?.checkpoints?.find(({ number }) => number === group);
  if (checkpoint === undefined) return {};
  const { round, move } = checkpoint;
  const revision = Math.min(checkpoint.revision, maxInheritedCounter);
  return { lab: { ...initialProgress, revision, round, move }, results: listNewResults(checkpoint) };
}
