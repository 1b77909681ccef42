import { QuorateError } from '../../../api/error.js';
import type { GroupWork } from '../../../api/types.js';
import { type GroupState, getActiveRun, type RoomDocument } from '../document/document.js';

export function requireGroupWork({ groupWork }: RoomDocument): GroupWork {
  if (groupWork !== null) return groupWork;
  throw new QuorateError('no-group', 'The room has no groups. Form them first: quorate.groups.split(4).');
}

export function requireGroup({ group }: RoomDocument): GroupState {
  if (group !== undefined) return group;
  throw new QuorateError('no-group', 'This tab is not working in a group.');
}

/** Throws if the room's groups are working, unless this is the document of one of them. */
export function assertNoGroupWork({ groupWork, group }: RoomDocument): void {
  if (group === undefined && groupWork?.assignment)
    throw new QuorateError(
      'already-running',
      'The groups are working. End that first: quorate.groups.stop().',
    );
}

/** Throws an `already-running` `QuorateError` if a run is active, or if the room's groups are working. */
export function assertNothingRunning(document: RoomDocument): void {
  assertNoGroupWork(document);
  const run = getActiveRun(document);
  if (run === null) return;
  throw new QuorateError(
    'already-running',
    `${run.protocol} is already running. Stop it first: quorate.stop().`,
  );
}
