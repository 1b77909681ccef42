import { identifyProgress, initialProgress } from '../../api/labs.js';
import { findGroupOf } from '../../api/seating.js';
import type { RoomDocument } from '../document/document.js';
import type { DocumentChange, DocumentChangeKind } from './changes.js';

/** The controls that name neither a run nor a revision, and therefore need a precondition. */
const activityControls: readonly DocumentChangeKind[] = [
  'start',
  'speed',
  'openPoll',
  'setLesson',
  'setSeating',
  'assign',
  'pauseGroups',
  'moveGroups',
];

const controls: ReadonlySet<DocumentChangeKind> = new Set([
  ...activityControls,
  'stop',
  'addServers',
  'retireServers',
  'exclude',
  'pause',
  'breakpoints',
  'faults',
  'advancePoll',
  'withdraw',
  'setLessonView',
  'setLab',
  'setGroupLesson',
  'reaffirm',
] as const);

/** The changes that no user requests directly. */
const automaticKinds: ReadonlySet<DocumentChangeKind> = new Set([
  'addServers',
  'retireServers',
  'breakpointHit',
  'endByzantine',
  'setVerdict',
  'recount',
  'addSpare',
  'restoreResults',
  'restoreActivity',
  'reaffirm',
] as const);

/**
 * Returns whether a change controls a run or an activity. A control takes effect promptly or never. Every other
 * change records a fact, such as an answer or a seat, and is reapplied however late it loses a conflict.
 */
export function isControl({ kind }: DocumentChange): boolean {
  return controls.has(kind);
}

/** Returns whether a change counts in the order of versions once it is witnessed. A teacher's move of a student does. */
export function isRanked(change: DocumentChange, isAutomatic: boolean): boolean {
  return isControl(change) || (change.kind === 'seat' && !isAutomatic);
}

/** Returns whether a change must be witnessed. An appointment must, because its new co-host list outranks every version. */
export function needsWitness(change: DocumentChange, isAutomatic: boolean): boolean {
  return isRanked(change, isAutomatic) || change.kind === 'appoint';
}

export function isAutomaticKind({ kind }: DocumentChange): boolean {
  return automaticKinds.has(kind);
}

/** Returns the part of a document that a change depends on. The change lapses if that part has changed, unless it is empty. */
export function getPrecondition(document: RoomDocument, change: DocumentChange): string {
  const { groupWork, runs, removed, admission } = document;
  if (activityControls.includes(change.kind) || change.kind === 'restoreActivity')
    return `${groupWork?.assignment?.serial}/${runs.at(-1)?.id}`;
  if (change.kind === 'setLab') return identifyProgress(document.group?.lab ?? initialProgress);
  // A lesson ignores a change to another revision. Concurrent versions can have the same revision in different scenes.
  if (change.kind === 'setGroupLesson') {
    const lesson = document.group?.lesson;
    return lesson?.revision === change.lesson.revision - 1 ? String(lesson.step) : '';
  }
  if (change.kind === 'unlock') return String(admission.epoch);
  const seats = change.kind === 'seat' ? change.seats : change.kind === 'join' ? [change] : [];
  return seats
    .map(({ node }) =>
      removed.includes(node) ? 'removed' : (findGroupOf(groupWork?.groups ?? [], node)?.number ?? 'none'),
    )
    .join();
}
