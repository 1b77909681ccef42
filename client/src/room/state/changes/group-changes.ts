import { nextCounterValue } from '@quorate/protocols/core';
import { isHostOrCoHost } from '@quorate/runtime/wire';
import { QuorateError } from '../../../api/error.js';
import { isSeatingFixed } from '../../../api/seating.js';
import type { GroupAssignment } from '../../../api/types.js';
import { pruneRuns, type RoomDocument, stopRuns } from '../document/document.js';
import { requireGroup, requireGroupWork } from './activity-checks.js';
import type { Reducers } from './changes.js';
import { mergeSeating } from './seat-changes.js';

/** The changes to the room's groups and to one group's progress. */
export const groupReducers = {
  assign(document, { start }, { version, requester }) {
    const work = requireGroupWork(document);
    if (start === null) return { groupWork: { ...work, assignment: null } };
    const { serial, activity, replaces } = start;
    // A study group's member who is not a co-host may choose the activity, but not who sits where.
    const { groups } = isHostOrCoHost(version.policy, requester) && !isSeatingFixed(work) ? start : work;
    return {
      groupWork: {
        ...work,
        groups,
        assignment: { serial, activity, paused: false, move: null, ...(replaces && { replaces }) },
      },
      runs: pruneRuns(stopRuns(document.runs)),
      poll: null,
      lesson: null,
    };
  },
  pauseGroups: (document, { paused }) => updateAssignment(document, { paused }),
  moveGroups(document, { round }) {
    const serial = nextCounterValue(document.groupWork?.assignment?.move?.serial ?? 0);
    return updateAssignment(document, { move: { serial, round } });
  },
  setLab(document, { lab }) {
    const group = requireGroup(document);
    if (lab.revision === (group.lab?.revision ?? 0) + 1) return { group: { ...group, lab } };
    throw new QuorateError('conflict', 'Another member has just changed the progress of the lab.');
  },
  setGroupLesson(document, { lesson }) {
    const group = requireGroup(document);
    if (group.lesson === null) throw new QuorateError('not-running', 'The group is not taking a lesson.');
    if (document.groupWork?.assignment?.paused)
      throw new QuorateError('not-allowed', 'The host has paused the groups.');
    if (lesson.revision !== group.lesson.revision + 1)
      throw new QuorateError('conflict', 'Another member has just changed the place in the lesson.');
    const furthestStep = Math.max(group.lesson.furthestStep, lesson.step);
    return { group: { ...group, lesson: { ...lesson, furthestStep } } };
  },
  countersign: () => ({}),
  /** Keeps the removals and the new seats of the current version. */
  restoreActivity(document, { activity }) {
    if (activity.witnessed <= document.witnessed)
      throw new QuorateError('conflict', 'Another tab has restored the activity.');
    return { ...activity, groupWork: activity.groupWork && mergeSeating(activity.groupWork, document) };
  },
  setGroupSettings: (document, { settings }) => ({ group: { ...requireGroup(document), ...settings } }),
} satisfies Partial<Reducers>;

function updateAssignment(document: RoomDocument, fields: Partial<GroupAssignment>): Partial<RoomDocument> {
  const work = requireGroupWork(document);
  if (work.assignment === null) throw new QuorateError('not-running', 'The groups have not started.');
  return { groupWork: { ...work, assignment: { ...work.assignment, ...fields } } };
}
