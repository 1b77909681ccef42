import type { ClusterStatus } from '../../../api/types.js';
import {
  type ActiveRunObserver,
  emptyObservedStatus,
  getRunMembership,
} from '../../observation/monitor/observed-run.js';
import type { Room } from '../../room.js';
import { findNextMilestone } from '../../state/document/breakpoints.js';
import { listNewcomers } from './table-voters.js';

/** Returns the status of the run in view, from the room's document and the nodes' summaries. */
export function readClusterStatus(room: Room | null, observed: ActiveRunObserver | null): ClusterStatus {
  const run = room?.runInView ?? null;
  const isOurs = run !== null && room?.run?.id === run.id;
  // An observer has no node, and none for another group's run, so rely on the document there.
  const alive = !isOurs || (room?.nodeHandle?.alive ?? true);
  const seen = run === null ? null : (observed?.of(run.id) ?? null);
  const membership = getRunMembership(run, seen);
  const group = room?.document?.group;
  const base = {
    protocol: run?.protocol ?? null,
    options: run?.options ?? null,
    run: run?.id ?? null,
    group: group === undefined ? null : `Group ${group.number}`,
    isMember: isOurs && room?.nodeHandle !== null,
    running: run !== null && alive,
    ...membership,
    newcomers: room && run ? listNewcomers(room, Object.values(membership).flat()) : [],
    nodes: seen?.nodes() ?? {},
    speed: run?.speed ?? room?.document?.speed ?? 1,
    paused: run?.paused ?? false,
    until: run && findNextMilestone(run),
    stoppedAt: run?.stoppedAt ?? null,
    traceCursor: room?.trace.buffer.totalCount ?? 0,
  };
  if (room === null || !base.running || seen === null) return { ...base, ...emptyObservedStatus };
  return { ...base, ...(base.isMember ? seen.memberStatus(membership) : seen.clusterStatus(null)) };
}
