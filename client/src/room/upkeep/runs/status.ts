import type { ClusterStatus } from '../../../api/types.js';
import {
  emptyNodeTable,
  getObservedStatus,
  getRunMembership,
  listSummaries,
} from '../../observation/index.js';
import type { Room } from '../../room.js';
import { findNextMilestone } from '../../state/index.js';
import { listNewcomers } from './table-voters.js';

/** Returns the status of the run in view, from the room's document and its table of nodes. */
export function readClusterStatus(room: Room | null): ClusterStatus {
  const run = room?.runInView ?? null;
  const isOurs = run !== null && room?.run?.id === run.id;
  // An observer has no node, and none for another group's run, so rely on the document there.
  const alive = !isOurs || (room?.nodeHandle?.alive ?? true);
  const table = room?.nodes.read(run?.id) ?? emptyNodeTable;
  const membership = getRunMembership(run, table);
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
    nodes: listSummaries(table),
    speed: run?.speed ?? room?.document?.speed ?? 1,
    paused: run?.paused ?? false,
    until: run && findNextMilestone(run),
    stoppedAt: run?.stoppedAt ?? null,
    traceCursor: room?.trace.buffer.totalCount ?? 0,
  };
  return { ...base, ...getObservedStatus(table, room && base.isMember ? room.self : null, membership) };
}
