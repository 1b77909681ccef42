import { QuorateError } from '../../api/error.js';
import { findGroupOf, maxGroupMembers } from '../../api/seating.js';
import type { GroupWork } from '../../api/types.js';
import type { RoomDocument } from '../document/document.js';
import { startGenerations } from '../document/group-generation.js';
import type { DocumentChange } from './changes.js';
import { seat } from './group-changes.js';

/** Returns the activity of a replaced version, with the removals and the new seats of `document`. */
export function restoreActivity(
  document: RoomDocument,
  { activity }: Extract<DocumentChange, { kind: 'restoreActivity' }>,
): Partial<RoomDocument> {
  if (activity.witnessed <= document.witnessed)
    throw new QuorateError('conflict', 'Another tab has restored the activity.');
  return { ...activity, groupWork: activity.groupWork && mergeSeating(activity.groupWork, document) };
}

function mergeSeating(restored: GroupWork, { groupWork, removed }: RoomDocument): GroupWork {
  const revoked = removed.filter((node) => findGroupOf(restored.groups, node));
  let work = revoked.reduce(
    (rest, node) => seat(rest, { node, group: null }),
    startGenerations(restored, revoked),
  );
  for (const { number, members } of groupWork?.groups ?? [])
    for (const node of members) {
      const size = work.groups.find((group) => group.number === number)?.members.length ?? 0;
      if (!findGroupOf(work.groups, node) && size < maxGroupMembers)
        work = seat(work, { node, group: number });
    }
  return work;
}
