import type { GroupReport } from '../../api/types.js';
import type { ObservedRuns } from '../../monitor/observed-runs.js';
import { getRunMembership } from '../../monitor/run-membership.js';
import type { Room } from '../room.js';

/** Returns the state of this tab's group for the teacher's overview, or null if it has no group. */
export function buildGroupReport(room: Room, observed: ObservedRuns): GroupReport | null {
  const { run, document } = room;
  if (document?.group === undefined) return null;
  const { group, lesson } = document;
  const seen = run && observed.of(run.id);
  const { leader = null, epoch = 0 } = seen?.clusterStatus(null) ?? {};
  return {
    members: group.members.map((id) => ({ id, availability: room.getAvailability(id) })),
    run: run && {
      id: run.id,
      protocol: run.protocol,
      voters: getRunMembership(run, seen).voters,
      leader,
      epoch,
      paused: run.paused,
      isAgreementViolated: run.isAgreementViolated,
    },
    lab: group.lab,
    lesson: lesson && { step: lesson.scenes.length, status: lesson.status },
    answers: group.answers,
  };
}
