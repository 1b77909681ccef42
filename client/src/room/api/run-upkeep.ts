import { hasPendingRequest, Throttle } from '@quorate/shared/core';
import type { NodeSummary } from '../../api/cluster.js';
import { QuorateError } from '../../api/error.js';
import type { RoomDocument, RunEntry } from '../document/document.js';
import { findSpare } from '../document/groups/spares.js';
import type { ObservedRuns } from '../monitor/observed-runs.js';
import type { Room } from '../room.js';
import { catchQuorateError, type DoneCallback } from '../tools/done.js';
import { startGroupRun } from './new-run.js';

const checkEveryMs = 250;

/**
 * Starts the runs of a group that experiments freely. The coordinator starts the first one. While nobody has used a
 * run, its first voter replaces it when a person arrives, if it has spare nodes or the room has no teacher.
 */
export function maintainGroupRun(room: Room, observed: ObservedRuns): void {
  let isStarting = false;
  /** A page that opens during a run cannot know whether it has been used. */
  let usedRun = room.run?.id;
  const isDue = ({ runs, group, groupWork }: RoomDocument): boolean => {
    const { run } = room;
    if (runs.length === 0) return room.groupSync.coordinator === room.self;
    if (run === null || run.id === usedRun || run.voters[0] !== room.self) return false;
    const summaries = Object.values(observed.of(run.id)?.nodes() ?? {});
    if (hasBeenUsed(run, summaries)) usedRun = run.id;
    const isOpen = groupWork?.includesHost || run.voters.some((node) => findSpare(room.document, node));
    const hasNewcomer = group?.members.some((node) => !run.servers.includes(node) && room.isUp(node));
    return (
      Boolean(isOpen && hasNewcomer) &&
      run.id !== usedRun &&
      !run.paused &&
      !summaries.some(({ observation }) => hasPendingRequest(observation))
    );
  };
  const check = (): void => {
    const { document, run } = room;
    if (isStarting || !isFree(document) || !isDue(document)) return;
    isStarting = true;
    const done: DoneCallback = (error) => {
      isStarting = false;
      // The group's button that starts a run shows any other error.
      if (error === null || error.code === 'no-spares') checking.request();
    };
    const refusal = catchQuorateError(() => startGroupRun(room, document, run ?? undefined, done));
    if (refusal instanceof QuorateError) done(refusal);
  };
  const checking = new Throttle(check, () => checkEveryMs, room.page.scheduler);
  const follow = (): void => {
    if (isFree(room.document)) checking.request();
  };
  room.onChange(follow);
  room.trace.summaries.on(follow);
  follow();
}

function isFree(document: RoomDocument | null): document is RoomDocument {
  return document?.group !== undefined && document.groupWork?.assignment?.activity.kind === 'protocol';
}

function hasBeenUsed({ protocol, faults, revealed }: RunEntry, summaries: readonly NodeSummary[]): boolean {
  return (
    protocol === 'custom' ||
    faults.length + revealed.length > 0 ||
    summaries.some(({ decided }) => decided.length > 0)
  );
}
